import { lookUpTemplate, type Resolution } from '../../../features/lookups/index.ts';
import { RequestError } from '../../errors.ts';
import { builder, defineEnum } from '../builder.ts';

const ResolutionReason = defineEnum('ResolutionReason', {
  description: 'Reason why `resolveTemplate` found no template to clone.',
  values: {
    TEMPLATE_NOT_FOUND:
      'No template that may be cloned has the requested name or VMID. It may be deleted, outdated, not verified, or a base of a deleted class.',
    FAMILY_NOT_FOUND: 'A channel or version other than `latest` was requested, and no family has the name.',
    CHANNEL_NOT_FOUND: 'The family has no channel or version with the requested name.',
    CHANNEL_EMPTY: 'The channel does not point to a version yet.',
    REVOKED: 'The version was revoked.',
    CLUSTER_NOT_FOUND: 'The cluster is on record, but is not configured.',
    NODE_NOT_FOUND: 'The node does not exist.',
    NODE_AMBIGUOUS: 'Several clusters have a node with the requested name.',
    NAME_AMBIGUOUS:
      'Different templates at the requested location have the name, or the bases of several classes do.',
    VMID_AMBIGUOUS: 'Several configured clusters have both the requested VMID and the requested node.',
    NOT_IN_CLUSTER: 'The cluster has no template of the requested version.',
    NOT_ON_NODE: 'The requested node has no up-to-date template of the requested version.',
    NOT_CLONEABLE:
      'Try again later. A copy or transfer is planned or in progress, or the original was deleted less than two hours ago. Or the template exists, but the last scan found that Proxmox cannot clone it there: the cluster has no quorum, a node is offline, a storage is inactive or the template uses a disk of its host.',
  },
});

const TemplateResolution = builder.objectRef<Resolution>('TemplateResolution').implement({
  description: 'The template to clone, or the reason why none is available.',
  fields: (t) => ({
    requested: t.exposeString('name', {
      description: 'Name of the requested family or template, or the requested VMID.',
    }),
    version: t.exposeString('version', {
      nullable: true,
      description: 'The version that the channel points to, if any. Null for a template name or a VMID.',
    }),
    vmid: t.int({
      nullable: true,
      description: 'VMID of the template to clone. Null if none is available.',
      resolve: ({ instance }) => instance?.vmid,
    }),
    node: t.string({
      nullable: true,
      description:
        'Node that hosts the template and must receive the clone request. It differs from the requested node only for a template on shared storage; pass the requested node as `target` in that case.',
      resolve: ({ instance }) => instance?.node,
    }),
    clusterId: t.string({
      nullable: true,
      description: 'Cluster ID.',
      resolve: ({ instance }) => instance?.clusterId,
    }),
    template: t.prismaField({
      type: 'Template',
      nullable: true,
      description:
        'The template to clone, with details such as its storages and whether it supports linked clones.',
      resolve: (query, { instance }, _args, { loaders }) =>
        instance && loaders.templates.load({ id: instance.id, query }),
    }),
    reasonCode: t.expose('reasonCode', {
      type: ResolutionReason,
      nullable: true,
      description: 'Code that indicates why no template is available. Null on success.',
    }),
    isPending: t.boolean({
      description:
        'Whether the template is expected to arrive, because a copy is planned or in progress, or a rebuild may be under way. False on success, and if only an outage prevents the clone.',
      resolve: ({ isPending = false }) => isPending,
    }),
    reason: t.exposeString('reason', {
      nullable: true,
      description: 'Message that explains why no template is available. Null on success.',
    }),
  }),
});

builder.queryField('resolveTemplate', (t) =>
  t.field({
    type: TemplateResolution,
    args: {
      name: t.arg.string({
        description:
          'Name of a family, an alias in the cluster or, with `latest`, the name of a template or else of a class base, in that order of precedence. An alias comes before a family of another cluster, and with `latest` stands for its own channel.',
      }),
      vmid: t.arg.int({
        description:
          'VMID of an original, a replica or a class base, instead of `name`. For an original or a replica, the candidates are those of `nodeDistribution`. A base gives itself if the node can clone it, or else its copy or a base of its class with the same content.',
      }),
      channel: t.arg.string({
        defaultValue: 'latest',
        required: true,
        description: 'Name of a channel or of a specific version.',
      }),
      node: t.arg.string({ description: 'Node on which the clone will be created.' }),
      clusterId: t.arg.string({
        description:
          'Cluster ID. Required if `node` is omitted or several clusters have a node of that name. With `vmid`, only the clusters that have that VMID count.',
      }),
    },
    description:
      'Returns the template to clone on a node for either a name or a VMID. The name of a class base means the current base with that name. If that node has no copy and cannot use the template on shared storage, or if Proxmox cannot clone it at present, the result gives the reason.',
    resolve: (_parent, args, { store, clock, services: { channels } }) => {
      const selection = readSelection(args);
      const { node, clusterId } = args;
      if (typeof node !== 'string' && typeof clusterId !== 'string')
        throw new RequestError('BAD_USER_INPUT', 'Specify the clone\'s location with "node" or "clusterId".');
      return lookUpTemplate({ store, channels, now: clock.now() }, { ...selection, node, clusterId });
    },
  }),
);

interface Selection {
  readonly name?: string | null;
  readonly vmid?: number | null;
  readonly channel: string;
}

/** @throws {RequestError} `BAD_USER_INPUT` unless the arguments give exactly one name or VMID. */
function readSelection({ name, vmid, channel }: Selection) {
  const [selected, ...others] = [name, vmid].flatMap((value) => value ?? []);
  if (selected === undefined || others.length > 0)
    throw new RequestError('BAD_USER_INPUT', 'Specify the template with either "name" or "vmid".');
  if (typeof selected === 'string') return { name: selected, channel };
  if (channel !== 'latest')
    throw new RequestError('BAD_USER_INPUT', 'A VMID has no channels. Omit "channel", or use "name".');
  return { vmid: selected };
}
