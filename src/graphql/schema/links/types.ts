import { mapName } from '../../../domain/name-map.ts';
import { linkRulesSchema, type Link } from '../../../features/links/index.ts';
import { finalPhases } from '../../../jobs/index.ts';
import { builder } from '../builder.ts';
import { deriveOutputFields, type OptionFields } from '../option-types.ts';
import { OutdatedRule, policyFields, TemplateSelection } from '../replication/policy.ts';

const NameMapping = builder.objectRef<{ source: string; target: string }>('NameMapping').implement({
  description: 'Maps a storage or bridge in the source cluster to one in the target cluster.',
  fields: (t) => ({
    source: t.exposeString('source', {
      description:
        'Storage or bridge name in the source cluster. `*` matches any name that is not mapped explicitly.',
    }),
    target: t.exposeString('target', { description: 'Storage or bridge name in the target cluster.' }),
  }),
});

/** The rules of a link. The mappings are separate, because GraphQL has no map type. */
const linkRuleOptions = {
  shape: linkRulesSchema.shape,
  fields: {
    paused: { description: 'Whether transfers are paused, by `pauseLink` or in the clusters file.' },
    templates: {
      type: TemplateSelection,
      description: 'Originals to transfer.',
    },
    bandwidthLimit: {
      description:
        'Bandwidth limit for each transfer, in KiB/s. If null, the bandwidth limits configured in Proxmox apply.',
    },
    concurrency: {
      description: 'Maximum concurrent transfers.',
    },
    schedule: {
      description:
        "Cron schedule for transfers. Transfers start in the source cluster's first replication run after each scheduled time. If null, transfers start in every run.",
    },
    quietHours: policyFields.quietHours,
    timezone: policyFields.timezone,
    outdated: {
      type: OutdatedRule,
      description: 'How to handle a transferred copy after its original template has changed.',
    },
  } satisfies OptionFields<Omit<typeof linkRulesSchema.shape, 'storage' | 'bridge'>>,
};

export const LinkRef = builder.objectRef<Link>('ClusterLink').implement({
  description: 'A link that replicates templates from one cluster to another.',
  fields: (t) => ({
    fromClusterId: t.exposeString('from', { description: 'ID of the source cluster.' }),
    toClusterId: t.exposeString('to', { description: 'ID of the target cluster.' }),
    ...deriveOutputFields(t, linkRuleOptions, (link) => ({ ...link })),
    storage: t.field({
      type: [NameMapping],
      description:
        'Mappings from source storages to target storages. Disks on an unmapped storage are copied to the storage with the same name in the target cluster.',
      resolve: ({ storage }) => listMappings(storage),
    }),
    bridge: t.field({
      type: [NameMapping],
      description:
        'Mappings from source network bridges to target bridges. If a bridge is not mapped, the copy is connected to the bridge with the same name in the target cluster.',
      resolve: ({ bridge }) => listMappings(bridge),
    }),
    endpoints: t.stringList({
      description: 'Addresses (host:port) that source nodes use to reach the target cluster.',
      resolve: ({ endpoints }) => endpoints.map(({ host, port }) => `${host}:${port}`),
    }),
  }),
});

builder.objectFields(LinkRef, (t) => ({
  copies: t.prismaField({
    type: ['Template'],
    description: 'Existing copies transferred over the link, sorted by VMID.',
    resolve: (query, { from, to }, _args, { loaders }) =>
      loaders.templateList.load({
        parent: { clusterId: to, sourceClusterId: from },
        query: { ...query, where: { state: { not: 'MISSING' } }, orderBy: { vmid: 'asc' } },
      }),
  }),
  transfers: t.prismaField({
    type: ['ReplicationStep'],
    description: 'Planned and running transfers.',
    resolve: (query, { from, to }, _args, { loaders }) =>
      loaders.stepList.load({
        parent: { clusterId: from, remoteClusterId: to },
        query: { ...query, where: { phase: { notIn: [...finalPhases] } }, orderBy: { id: 'asc' } },
      }),
  }),
  leftovers: t.prismaField({
    type: ['LeftoverGuest'],
    description: 'Guests left in the target cluster by failed transfers, with cleanup instructions.',
    resolve: (query, { to }, _args, { loaders }) =>
      loaders.leftoverList.load({
        parent: { clusterId: to },
        query: { ...query, where: { role: 'TRANSFER' }, orderBy: { vmid: 'asc' } },
      }),
  }),
}));

function listMappings(map: Link['storage']): { source: string; target: string }[] {
  return Object.keys(map).map((source) => ({ source, target: mapName(map, source) }));
}

builder.queryField('links', (t) =>
  t.field({
    type: [LinkRef],
    description:
      'Lists the replication links between clusters in the order in which the clusters file defines them. Empty if the server is in offline mode.',
    resolve: async (_parent, _args, { services }) => [...((await services.links?.list()) ?? [])],
  }),
);
