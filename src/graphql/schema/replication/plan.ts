import type { ObjectFieldBuilder } from '@pothos/core';
import {
  digestPlan,
  type DeferredRemoval,
  type PlanPreview,
  type PlanLine,
  type RemainingGroup,
  type ReplicaRemoval,
} from '../../../features/replication/index.ts';
import { builder, defineEnum } from '../builder.ts';
import { GuestKind } from '../enums.ts';
import { PlacementStatus } from './placements.ts';

export const RemovalCause = defineEnum('RemovalCause', {
  description: 'Reason for removing a template.',
  values: {
    REPLACED: 'The same node has the original, or has or will get a newer replica.',
    EXPIRED: 'It is a previous image whose days are over, or whose place a later one has taken.',
    ORPHANED: 'The original was deleted, and the policy removes its replicas.',
    RETIRED:
      'The replica or cross-cluster copy belongs to a version that was retired by the retention rule of its family.',
    RETIRED_ORIGINAL:
      'The original template belongs to a retired version, and its family is configured to delete the original templates of retired versions.',
    REQUESTED: 'A user requested the removal.',
  },
});

function removalFields(t: ObjectFieldBuilder<typeof builder.$inferSchemaTypes, ReplicaRemoval>) {
  return {
    vmid: t.exposeInt('vmid', { description: 'Proxmox VMID.' }),
    name: t.exposeString('name', { description: 'Name in Proxmox.' }),
    node: t.exposeString('node', { description: 'Node that hosts the guest.' }),
    sourceVmid: t.exposeInt('sourceVmid', {
      description:
        'VMID of the original template from which the replica was copied. Equals `vmid` if the template being removed is itself an original.',
    }),
    cause: t.expose('cause', { type: RemovalCause, description: 'Reason for the removal.' }),
    removeAfter: t.expose('removeAfter', {
      type: 'DateTime',
      nullable: true,
      description:
        'Earliest time at which the original template of a retired version may be removed. Null for replicas.',
    }),
  };
}

export const ReplicaRemovalRef = builder.objectRef<ReplicaRemoval>('ReplicaRemoval').implement({
  description: 'The planned removal of a replica, or of an original template whose version has been retired.',
  fields: removalFields,
});

export const DeferredRemovalRef = builder.objectRef<DeferredRemoval>('DeferredRemoval').implement({
  description: 'A replica or original template that is due for removal but cannot be removed yet.',
  fields: (t) => ({
    ...removalFields(t),
    reasonCode: t.exposeString('reasonCode', {
      description: 'Code for the condition that blocks removal, such as PROTECTED.',
    }),
    reason: t.exposeString('reason', {
      description: 'Message that explains why the removal is blocked and how to unblock it.',
    }),
  }),
});

const RemainingGuest = builder.objectRef<RemainingGroup['guests'][number]>('RemainingGuest').implement({
  description: 'A guest that a removal leaves behind.',
  fields: (t) => ({
    vmid: t.exposeInt('vmid', { description: 'Proxmox VMID.' }),
    name: t.exposeString('name', { description: 'Name in Proxmox.' }),
    node: t.exposeString('node', { description: 'Node that hosts the guest.' }),
  }),
});

export const RemainingGroupRef = builder.objectRef<RemainingGroup>('RemainingGroup').implement({
  description: 'Guests that a removal leaves behind for the same reason.',
  fields: (t) => ({
    code: t.exposeString('code', {
      description: 'CLASS, PREVIOUS_IMAGE, LAST_COPY, OTHER_REPLICA, ORIGINAL, LINK_COPY, BUILT or LEFTOVER.',
    }),
    clusterId: t.exposeString('clusterId', {
      description: 'Cluster of the guests. A link copy may be in another.',
    }),
    guests: t.expose('guests', { type: [RemainingGuest], description: 'The guests that stay.' }),
    reason: t.exposeString('reason', { description: 'Why they stay, and what to do.' }),
    commands: t.exposeStringList('commands', { description: 'Commands that remove or move them.' }),
  }),
});

export const ReplicationPlanWarning = builder
  .objectRef<PlanLine['warnings'][number]>('ReplicationPlanWarning')
  .implement({
    description: 'A warning that does not block replication.',
    fields: (t) => ({
      code: t.exposeString('code', { description: 'Machine-readable warning code, such as BRIDGE_MISSING.' }),
      message: t.exposeString('message', { description: 'Description of the warning and its consequences.' }),
    }),
  });

const ReplicationPlanLine = builder.objectRef<PlanLine>('ReplicationPlanLine').implement({
  description: 'The plan for replicating one original template to one node.',
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'Cluster ID, as defined in the clusters file.' }),
    sourceVmid: t.exposeInt('sourceVmid', { description: 'VMID of the original template.' }),
    sourceName: t.exposeString('sourceName', { description: 'Name of the original template.' }),
    sourceNode: t.exposeString('sourceNode', {
      nullable: true,
      description: 'Node that hosts the original template.',
    }),
    guestKind: t.expose('guestKind', {
      type: GuestKind,
      description: 'Whether the original is a VM or a container.',
    }),
    targetNode: t.exposeString('targetNode', { description: 'Target node.' }),
    status: t.expose('state', { type: PlacementStatus, description: 'Placement status.' }),
    vmid: t.exposeInt('vmid', {
      nullable: true,
      description: 'VMID of the existing template on the target node.',
    }),
    method: t.exposeString('method', {
      nullable: true,
      description: 'Planned copy method, such as SHARED_TARGET.',
    }),
    targetStorage: t.exposeString('targetStorage', {
      nullable: true,
      description: 'Storage on which the disks of the replica will be created.',
    }),
    cloneSourceVmid: t.exposeInt('cloneSourceVmid', {
      nullable: true,
      description: 'VMID of the guest used as the clone source.',
    }),
    bytes: t.expose('bytes', {
      type: 'BigInt',
      nullable: true,
      description: 'Nominal size of the disks to be copied, in bytes.',
    }),
    spaceBytes: t.expose('spaceBytes', {
      type: 'BigInt',
      nullable: true,
      description:
        'Bytes that the copy is expected to occupy. The nominal size if the storage is thick or the amount of data is unknown.',
    }),
    trafficBytes: t.expose('trafficBytes', {
      type: 'BigInt',
      nullable: true,
      description:
        'Bytes that the migration is expected to send: the data from ZFS, and the nominal size from other storage.',
    }),
    reasonCode: t.exposeString('reasonCode', {
      nullable: true,
      description: 'Machine-readable code that explains the value of `state`.',
    }),
    reason: t.exposeString('reason', {
      nullable: true,
      description: 'Human-readable explanation of `state`.',
    }),
    warnings: t.expose('warnings', {
      type: [ReplicationPlanWarning],
      description: 'Warnings that do not block the copy.',
    }),
  }),
});

export const ReplicationPlan = builder.objectRef<PlanPreview>('ReplicationPlan').implement({
  description: 'The changes that a replication run would make in one cluster.',
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'Cluster ID, as defined in the clusters file.' }),
    lines: t.expose('lines', {
      type: [ReplicationPlanLine],
      description: 'The plan for each combination of a selected original template and a target node.',
    }),
    remove: t.expose('remove', {
      type: [ReplicaRemovalRef],
      description:
        'The templates to remove: replicas, and original templates of retired versions. An outdated replica is removed only after its replacement has been created.',
    }),
    keep: t.expose('keep', {
      type: [DeferredRemovalRef],
      description: 'Templates that cannot be removed yet. Each entry explains what blocks the removal.',
    }),
    warnings: t.exposeStringList('warnings', {
      description:
        'Warnings about the policy, for example that it refers to a name that does not exist in the cluster.',
    }),
    digest: t.string({
      description: 'Identifies the copies and removals. See `expectedDigest` in `replicate`.',
      resolve: digestPlan,
    }),
    errorCode: t.exposeString('errorCode', {
      nullable: true,
      description: 'Error code, if planning failed.',
    }),
    errorMessage: t.exposeString('errorMessage', {
      nullable: true,
      description: 'Error message, if planning failed.',
    }),
  }),
});
