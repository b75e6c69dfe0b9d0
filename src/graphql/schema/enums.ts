import type * as stored from '../../../prisma/types.ts';
import { builder, defineEnum } from './builder.ts';

export const GuestKind = defineEnum<stored.GuestKind>('GuestKind', {
  description: 'Proxmox guest type.',
  values: {
    QEMU: 'A virtual machine.',
    LXC: 'A container.',
  },
});

export const TemplateRole = builder.enumType('TemplateRole', {
  description: 'What a template is. Each template has exactly one role.',
  values: {
    ORIGINAL: {
      value: 'original',
      description: 'A template that someone created, or that was built from a cloud image.',
    },
    REPLICA: { value: 'replica', description: 'A copy of an original or link copy in the same cluster.' },
    LINK_COPY: {
      value: 'link-copy',
      description:
        'A copy from another cluster. Its own cluster treats it as an original, and `stats` counts it as one.',
    },
    CLASS_BASE: { value: 'class-base', description: 'A base template of a class, on any node.' },
  } as const,
});

export const TemplateState = defineEnum<stored.TemplateState>('TemplateState', {
  description: 'Last known state of a template.',
  values: {
    PRESENT: 'The template was found the last time its location was scanned.',
    MISSING: 'A complete scan of the cluster found that the template no longer exists in Proxmox.',
    OUTDATED: 'The template is a replica whose source has changed since the replica was created.',
    PREVIOUS: 'The template is the kept copy of an image that a rebuild has replaced. No lookup returns it.',
    ORPHANED:
      'The template is a replica whose source no longer exists, or a kept copy of what a class base held earlier.',
  },
});

export const Integrity = defineEnum<stored.Integrity>('Integrity', {
  description: 'Result of the integrity checks. Only verified templates are returned by lookups or copied.',
  values: {
    VERIFIED: 'The template passed all checks.',
    UNVERIFIED: "The template's notes or name mark it as a copy, but Template Hub cannot verify its origin.",
    UNTRUSTED:
      "The template or its original is outside the cluster's trust rule. Without a rule, an account that is limited to some guests could change it, or its permissions could not be read yet.",
    DISK_MISSING: 'The template is a copy with a missing disk.',
    MODIFIED: 'The template is a copy whose settings were edited by hand.',
    OUTDATED: "The template is a copy, and the original's settings have changed since the copy was made.",
  },
});

export const ClusterStatus = defineEnum<stored.ClusterStatus>('ClusterStatus', {
  description: 'Health of a cluster at its last scan.',
  values: {
    NEVER_SCANNED: 'The cluster has not been scanned yet.',
    ONLINE: 'The cluster is reachable and healthy.',
    DEGRADED: 'The cluster is reachable, but the scan was incomplete, a node is down, or quorum is lost.',
    UNREACHABLE: 'The scan failed because of a connection, certificate or authentication error.',
  },
});

export const NodeState = defineEnum<stored.NodeState>('NodeState', {
  description: 'Availability of a node.',
  values: {
    ONLINE: 'The node is an active cluster member.',
    OFFLINE: 'The cluster reports the node as down.',
    UNKNOWN:
      'The state of the node is unknown because the cluster has not been scanned or was unreachable at the last scan.',
  },
});

export const RunKind = defineEnum<stored.RunKind>('RunKind', {
  description: 'The operation that a run performs.',
  values: {
    REPLICATION: 'Creates missing replicas.',
    REMOVAL: 'Removes replicas that are no longer needed.',
    CLASS_DEPLOY: 'Creates the VMs of a class.',
    CLASS_STUDENTS: 'Changes the number of student VMs in a class.',
    CLASS_REPLICATE: 'Copies a registered base template to the nodes of its class.',
    CLASS_RESET: 'Recreates student VMs or the teacher VM.',
    CLASS_PUBLISH: 'Makes new base templates from the teacher VM of a class.',
    CLASS_DELETE: 'Removes the VMs of a class.',
    RECOVERY: 'Makes an original again from a kept copy.',
    BUILD: 'Checks the source of a family for a new cloud image, and builds a template from it.',
  },
});

export const RunTrigger = defineEnum<stored.RunTrigger>('RunTrigger', {
  description: 'The event that started a run.',
  values: {
    BOOT: 'Server startup.',
    CHANGE:
      'A template was created, edited, built or transferred, a replica was lost, or an alias was moved.',
    RETRY: 'The wait after a failed copy, update or transfer ended.',
    INTERVAL: 'The replication interval passed without another automatic run.',
    SCHEDULE: 'The schedule of the replication policy.',
    TIMER: 'The periodic check of a cloud image.',
    MUTATION: 'A GraphQL mutation.',
    COMMAND: 'A CLI command.',
  },
});

export const RunStatus = defineEnum<stored.RunStatus>('RunStatus', {
  description: 'Execution status of a run. See `RunOutcome` for its result.',
  values: {
    QUEUED: 'The run is waiting for another run to finish or for the cluster to become available.',
    RUNNING: 'The run is executing its steps.',
    FINISHED: 'The run has finished.',
  },
});

export const RunOutcome = defineEnum<stored.RunOutcome>('RunOutcome', {
  description: 'How a finished run ended.',
  values: {
    SUCCEEDED: 'All steps succeeded, and no required copy is blocked.',
    BLOCKED:
      'No step failed, but required copies could not be made. `errorCode` is `NODE_OFFLINE` if they only wait for offline nodes, and otherwise `COPIES_BLOCKED`.',
    PARTIAL: 'Some steps succeeded, but others failed or could not be planned because a read failed.',
    FAILED: 'No step succeeded.',
    CANCELLED: 'The run was cancelled.',
  },
});

export const StepKind = defineEnum<stored.StepKind>('StepKind', {
  description: 'The operation that a step performs.',
  values: {
    REPLICA: 'Creates a replica on another node.',
    CLASS_TEACHER: 'Creates the teacher VM of a class.',
    CLASS_BASE: 'Creates a base template for a class.',
    CLASS_STUDENT: 'Creates a student VM.',
    REMOVE: 'Removes a guest that Template Hub created.',
    UPDATE: 'Applies the current settings of the original template to an existing copy.',
    TRANSFER: 'Copies a template to another cluster.',
    RECOVER: 'Clones a kept copy to make its original again.',
    BUILD: 'Builds a template from a cloud image.',
  },
});

export const StepPhase = defineEnum<stored.StepPhase>('StepPhase', {
  description: 'Execution phase of a step.',
  values: {
    PLANNED: 'The step has not started.',
    DOWNLOADING: 'Proxmox is downloading a cloud image and checking its digest.',
    IMPORTING: 'Proxmox is importing the cloud image into a new VM.',
    CUSTOMIZING: 'The VM is running cloud-init to apply packages and a cloud-config.',
    TESTING: 'A throwaway clone of the VM is booting.',
    CLONING: 'Proxmox is cloning the source guest.',
    PREPARING: 'The guest is being configured.',
    MIGRATING: 'The clone is migrating to its target node.',
    CONVERTING: 'The guest is being converted to a template.',
    REGISTERING: 'The result of the step is being recorded in the database.',
    STARTING: 'The guest is starting.',
    REMOVING: 'The guest is being removed.',
    ROLLING_BACK: 'The step is undoing its changes by deleting the partially created guest.',
    DONE: 'The step succeeded.',
    FAILED: 'The step failed permanently.',
    CANCELLED: 'The step was cancelled.',
  },
});

export const ChangeKind = defineEnum<stored.ChangeKind>('ChangeKind', {
  description: 'Type of change to a template.',
  values: {
    DISCOVERED: 'A scan found the template for the first time.',
    MOVED: 'The template moved to another node.',
    RENAMED: 'The template was renamed.',
    MISSING: 'A complete scan of the cluster found that the template no longer exists.',
    REAPPEARED: 'A scan found a template that had previously been marked as missing.',
    REPLICATED: 'A run created the replica.',
    RECOVERED: 'A recovery made the original again from a kept copy.',
    REBUILT: "The template's content was replaced.",
    OUTDATED: 'The copy became outdated because the content or the settings of its original changed.',
    MODIFIED: 'A scan found that the copy was edited by hand.',
    REVOKED: 'The version of this original was revoked, or its revocation was scheduled.',
    UNREVOKED: 'The revocation of the version was undone.',
    ORPHANED: 'The source template of the replica no longer exists.',
    REGISTERED: 'The template was registered as the base template of a class.',
    REMOVED: 'Template Hub removed the template.',
    UNTRACKED_FOUND:
      'A guest was found that is marked as created by Template Hub but is not recorded in the database.',
  },
});

export const HubEventKind = defineEnum<stored.HubEventKind>('HubEventKind', {
  description: 'Type of a webhook event that concerns a cluster, a run or a template family.',
  values: {
    CLUSTER_UNREACHABLE: 'A previously reachable cluster became unreachable.',
    CLUSTER_CERTIFICATE_CHANGED:
      'A cluster presented an untrusted certificate, so Template Hub stopped sending requests to that cluster.',
    CLUSTER_AUTH_FAILED: 'A cluster rejected the Proxmox credentials that Template Hub uses.',
    CLUSTER_RECOVERED: 'A cluster is reachable again.',
    RUN_FINISHED:
      'A run ended without failures or was cancelled. This event is not emitted for automatic runs that had nothing to do.',
    RUN_FAILED: 'A run failed completely or partially.',
    VERSION_DISCOVERED: 'A new version of a template family was discovered.',
    VERSION_READY:
      'A version of a template family became ready: a required node can clone it, and no copy is pending.',
    VERSION_REVOKED: 'A version of a template family was revoked.',
    CHANNEL_MOVED: 'A channel of a template family now points to a different version.',
    PROBLEM_OPENED:
      'An error or warning has lasted five minutes, has become worse, or is no longer acknowledged.',
    PROBLEM_RESOLVED: 'A problem that was announced with `PROBLEM_OPENED` has ended.',
  },
});

const recordedClassStates = {
  DRAFT: 'The class has no VMs yet.',
  DEPLOYING: 'The class VMs are being created.',
  READY: 'All class VMs exist.',
  DEGRADED: 'Some VMs of the class are missing, or some of its guests are still waiting to be removed.',
  DELETING: 'The class VMs are being removed.',
  DELETED: 'The class VMs were removed.',
};

export const RecordedClassState = defineEnum<stored.ClassState>('RecordedClassState', {
  description: 'The state in which the latest run left a class.',
  values: recordedClassStates,
});

export const ClassState = defineEnum('ClassState', {
  description: 'Current state of a class.',
  values: {
    ...recordedClassStates,
    BASES_ONLY:
      'The class has registered base templates, but no VMs in Template Hub. Typically, a portal clones them.',
    TEACHER_ONLY: 'The teacher VM exists, but no student VM does.',
    NODE_OFFLINE: 'Some VMs of the class are on an offline node.',
    UNKNOWN: 'The last scan did not reach a node that has VMs of the class.',
  },
});

export const MachineRole = defineEnum<stored.MachineRole>('MachineRole', {
  description: 'Whether the VM belongs to the teacher or a student.',
  values: {
    TEACHER: 'The teacher VM.',
    STUDENT: 'A student VM.',
  },
});

export const MachineState = defineEnum<stored.MachineState>('MachineState', {
  description: 'Last known state of a class VM.',
  values: {
    PLANNED: 'The VM has not been created yet.',
    PRESENT: 'The VM exists.',
    MISSING: 'The VM no longer exists.',
    IMPORTED: 'The VM was imported from the legacy database and has not been verified by a scan.',
  },
});

export const LeftoverGuestRole = defineEnum<stored.LeftoverGuestRole>('LeftoverGuestRole', {
  description: 'The original purpose of a guest that Template Hub created but no longer uses.',
  values: {
    TEACHER: 'The teacher VM of a class.',
    BASE: 'A base template of a class.',
    STUDENT: 'A student VM of a class.',
    REPLICA: 'A replica.',
    TRANSFER: 'A guest left behind by an incomplete template transfer from another cluster.',
  },
});

export const LeftoverGuestState = defineEnum<stored.LeftoverGuestState>('LeftoverGuestState', {
  description: 'Cleanup state of a leftover guest.',
  values: {
    PENDING_REMOVAL: 'The guest will be removed as soon as nothing blocks its removal.',
    UNKNOWN:
      'The guest is marked as created by Template Hub, but the database has no record of its creation. Template Hub reports the guest and never modifies it.',
  },
});
