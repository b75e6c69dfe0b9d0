import { builder } from './builder.ts';
import { measured, measuresOfCluster, toBytes, toTime } from './fields/measured.ts';

builder.prismaObject('Storage', {
  extensions: { model: 'Storage' },
  name: 'ClusterStorage',
  description: 'A storage as one node sees it. One that several nodes share is there once for each of them.',
  select: {},
  fields: (t) => ({
    node: t.exposeString('node', { description: 'Name of the node.' }),
    name: t.exposeString('name', { description: 'Name of the storage.' }),
    type: t.exposeString('type', { description: "Proxmox's word for what it is, for example lvmthin." }),
    shared: t.exposeBoolean('shared', { description: 'Whether it is the same on every node that has it.' }),
    active: t.exposeBoolean('active', {
      description: 'Whether the node reached it when the last scan asked.',
    }),
    totalBytes: t.field({
      type: 'BigInt',
      nullable: true,
      select: { node: true, name: true, ...measuresOfCluster },
      ...measured(({ total }) => toBytes(total)),
      description: 'Its size; null where Proxmox does not tell.',
    }),
    availableBytes: t.field({
      type: 'BigInt',
      nullable: true,
      select: { node: true, name: true, ...measuresOfCluster },
      ...measured(({ available }) => toBytes(available)),
      description: 'What is free, an estimate on thin storages; null where Proxmox does not tell.',
    }),
    lastSeenAt: t.field({
      type: 'DateTime',
      nullable: true,
      select: { node: true, name: true, ...measuresOfCluster },
      ...measured(({ seenAt }) => toTime(seenAt)),
      description: 'When a scan last saw it; null when none did.',
    }),
  }),
});
