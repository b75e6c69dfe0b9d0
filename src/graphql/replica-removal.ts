import type { KeptReplica, ReplicaRemoval } from '../features/replication/replicator.ts';
import { builder } from './builder.ts';

const RemovalCause = builder.enumType('RemovalCause', {
  description: 'Why a template is to go.',
  values: {
    REPLACED: { description: 'A newer one is on its node, or will be when the plan is carried out.' },
    ORPHANED: { description: 'Its original is gone, and the policy removes such replicas.' },
    RETIRED: { description: 'Its version was retired by the retention of its family.' },
    RETIRED_ORIGINAL: {
      description: 'It is an original. Its version was retired, and its family removes such originals.',
    },
    REQUESTED: { description: 'Somebody asks for it.' },
  } as const,
});

const texts = {
  vmid: 'Its VMID.',
  name: 'Name in Proxmox.',
  node: 'The node it is on.',
  sourceVmid: 'VMID of its original; of an original its own.',
  why: 'Why it is to go.',
  goesAt: 'Of an original: from when on it goes. Null of replicas.',
} as const;

export const ReplicaRemovalRef = builder.objectRef<ReplicaRemoval>('ReplicaRemoval').implement({
  description: 'A replica, or an original that its family gives up, that is removed.',
  fields: (t) => ({
    vmid: t.exposeInt('vmid', { description: texts.vmid }),
    name: t.exposeString('name', { description: texts.name }),
    node: t.exposeString('node', { description: texts.node }),
    sourceVmid: t.exposeInt('sourceVmid', { description: texts.sourceVmid }),
    why: t.expose('why', { type: RemovalCause, description: texts.why }),
    goesAt: t.expose('goesAt', { type: 'DateTime', nullable: true, description: texts.goesAt }),
  }),
});

export const KeptReplicaRef = builder.objectRef<KeptReplica>('KeptReplica').implement({
  description: 'A replica or an original that is to be removed and stays for now.',
  fields: (t) => ({
    vmid: t.exposeInt('vmid', { description: texts.vmid }),
    name: t.exposeString('name', { description: texts.name }),
    node: t.exposeString('node', { description: texts.node }),
    sourceVmid: t.exposeInt('sourceVmid', { description: texts.sourceVmid }),
    why: t.expose('why', { type: RemovalCause, description: texts.why }),
    goesAt: t.expose('goesAt', { type: 'DateTime', nullable: true, description: texts.goesAt }),
    reasonCode: t.exposeString('reasonCode', {
      description: 'What stands in the way, as a word for programs, for example PROTECTED.',
    }),
    reason: t.exposeString('reason', { description: 'What stands in the way and what to do, in words.' }),
  }),
});
