import type { ListingDelay } from '../../../features/families/index.ts';
import { builder } from '../builder.ts';

const ListingDelayRef = builder.objectRef<ListingDelay>('ListingDelay').implement({
  description:
    "An online node on which a search for a channel's alias or tag does not give the right result yet.",
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'Cluster ID.' }),
    node: t.exposeString('node', { description: 'Name of the node.' }),
    reason: t.exposeString('reason', { description: 'What Proxmox lists, or why the list is unavailable.' }),
  }),
});

builder.queryField('listingDelays', (t) =>
  t.field({
    type: [ListingDelayRef],
    nullable: true,
    authScopes: { hubOperator: true },
    args: {
      family: t.arg.string({ required: true, description: 'Exact name of the family.' }),
      channel: t.arg.string({ required: true, description: 'Name of the channel.' }),
    },
    description:
      "Queries `/cluster/resources` in Proxmox, which shows a new name about 10 seconds late. Empty once it lists the channel's alias and tag on exactly the templates that should have them, and for a channel without either. Missing copies are reported by `aliasPlacements`.",
    resolve: async (_parent, key, { services }) => (await services.listings?.findDelays(key)) ?? [],
  }),
);
