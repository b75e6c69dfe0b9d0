import type {
  DeferredRemoval,
  PlanPreview,
  PlanLine,
  ReplicaRemoval,
} from '../../../features/replication/index.ts';
import { builder } from '../builder.ts';
import { GuestKind } from '../enums.ts';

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

const removalDescriptions = {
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
    vmid: t.exposeInt('vmid', { description: removalDescriptions.vmid }),
    name: t.exposeString('name', { description: removalDescriptions.name }),
    node: t.exposeString('node', { description: removalDescriptions.node }),
    sourceVmid: t.exposeInt('sourceVmid', { description: removalDescriptions.sourceVmid }),
    why: t.expose('why', { type: RemovalCause, description: removalDescriptions.why }),
    goesAt: t.expose('goesAt', { type: 'DateTime', nullable: true, description: removalDescriptions.goesAt }),
  }),
});

export const DeferredRemovalRef = builder.objectRef<DeferredRemoval>('KeptReplica').implement({
  description: 'A replica or an original that is to be removed and stays for now.',
  fields: (t) => ({
    vmid: t.exposeInt('vmid', { description: removalDescriptions.vmid }),
    name: t.exposeString('name', { description: removalDescriptions.name }),
    node: t.exposeString('node', { description: removalDescriptions.node }),
    sourceVmid: t.exposeInt('sourceVmid', { description: removalDescriptions.sourceVmid }),
    why: t.expose('why', { type: RemovalCause, description: removalDescriptions.why }),
    goesAt: t.expose('goesAt', { type: 'DateTime', nullable: true, description: removalDescriptions.goesAt }),
    reasonCode: t.exposeString('reasonCode', {
      description: 'What stands in the way, as a word for programs, for example PROTECTED.',
    }),
    reason: t.exposeString('reason', { description: 'What stands in the way and what to do, in words.' }),
  }),
});

export const PlanState = builder.enumType('PlanState', {
  description: 'What is the case for an original on a node.',
  values: {
    PRESENT: { description: 'It, or a replica of it, is there.' },
    WANTED: { description: 'A replica is to be made.' },
    BEING_MADE: { description: 'A replica is being made.' },
    OUTDATED: { description: 'The replica there is of an older generation.' },
    FAILED: {
      description: 'A replica is wanted; the last try failed, and the next one would in the same way.',
    },
    NOT_POSSIBLE: { description: 'A replica is wanted and can not be made now; it was not tried.' },
    NOT_WANTED: { description: 'The replication policy wants none there.' },
  } as const,
});

export const ReplicationPlanWarning = builder
  .objectRef<PlanLine['warnings'][number]>('ReplicationPlanWarning')
  .implement({
    description: 'What deserves a look although the replica is made.',
    fields: (t) => ({
      code: t.exposeString('code', { description: 'A word for programs, for example BRIDGE_MISSING.' }),
      message: t.exposeString('message', { description: 'What follows, in words.' }),
    }),
  });

const ReplicationPlanLine = builder.objectRef<PlanLine>('ReplicationPlanLine').implement({
  description: 'One original on one node, and what would be done about it.',
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'Id of the cluster in the clusters file.' }),
    sourceVmid: t.exposeInt('sourceVmid', { description: 'VMID of the original.' }),
    sourceName: t.exposeString('sourceName', { description: 'Name of the original.' }),
    sourceNode: t.exposeString('sourceNode', { nullable: true, description: 'Node of the original.' }),
    guestKind: t.expose('guestKind', { type: GuestKind, description: 'Virtual machine or container.' }),
    targetNode: t.exposeString('targetNode', { description: 'The node in question.' }),
    state: t.expose('state', { type: PlanState, description: 'What is the case there.' }),
    vmid: t.exposeInt('vmid', { nullable: true, description: 'VMID of the guest that is there.' }),
    way: t.exposeString('way', {
      nullable: true,
      description: 'How it would be made, for example SHARED_TARGET.',
    }),
    targetStorage: t.exposeString('targetStorage', {
      nullable: true,
      description: 'Storage of the new disks.',
    }),
    copyVmid: t.exposeInt('copyVmid', {
      nullable: true,
      description: 'VMID of the guest whose bytes are copied.',
    }),
    bytes: t.expose('bytes', { type: 'BigInt', nullable: true, description: 'Bytes to be copied.' }),
    reasonCode: t.exposeString('reasonCode', { nullable: true, description: 'Why, as a word for programs.' }),
    reason: t.exposeString('reason', { nullable: true, description: 'Why, in words.' }),
    warnings: t.field({
      type: [ReplicationPlanWarning],
      description: 'What deserves a look although it is made.',
      resolve: ({ warnings }) => [...warnings],
    }),
  }),
});

export const ReplicationPlan = builder.objectRef<PlanPreview>('ReplicationPlan').implement({
  description: 'What a replication of one cluster would do.',
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'Id of the cluster in the clusters file.' }),
    lines: t.field({
      type: [ReplicationPlanLine],
      description: 'Every original and node in question.',
      resolve: ({ lines }) => lines,
    }),
    remove: t.field({
      type: [ReplicaRemovalRef],
      description:
        'What would go: replicas, some of them once their successors are there, and originals of retired versions.',
      resolve: ({ remove }) => remove,
    }),
    keep: t.field({
      type: [DeferredRemovalRef],
      description: 'What is to go and would stay, and why.',
      resolve: ({ keep }) => keep,
    }),
    remarks: t.exposeStringList('remarks', {
      description: 'What deserves a look of the policy as a whole: names that the cluster does not have.',
    }),
    errorCode: t.exposeString('errorCode', {
      nullable: true,
      description: 'Why there is none, as a word for programs.',
    }),
    errorMessage: t.exposeString('errorMessage', {
      nullable: true,
      description: 'Why there is none, in words.',
    }),
  }),
});
