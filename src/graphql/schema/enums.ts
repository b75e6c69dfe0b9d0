import * as stored from '../../../prisma/generated/sqlite/enums.ts';
import { builder } from './builder.ts';

export const GuestKind = builder.enumType(stored.GuestKind, {
  name: 'GuestKind',
  description: 'Proxmox guest type.',
  values: {
    QEMU: { description: 'A virtual machine.' },
    LXC: { description: 'A container.' },
  },
});

export const TemplateState = builder.enumType(stored.TemplateState, {
  name: 'TemplateState',
  description: 'Last known state of a template.',
  values: {
    PRESENT: { description: 'The template was found the last time its location was scanned.' },
    MISSING: {
      description: 'A complete scan of the cluster found that the template no longer exists in Proxmox.',
    },
    OUTDATED: {
      description: 'The template is a replica whose source has changed since the replica was created.',
    },
    ORPHANED: { description: 'The template is a replica whose source no longer exists.' },
  },
});

export const Integrity = builder.enumType(stored.Integrity, {
  name: 'Integrity',
  description: 'Result of the integrity checks. Only verified templates are returned by lookups or copied.',
  values: {
    VERIFIED: { description: 'The template passed all checks.' },
    UNVERIFIED: {
      description:
        "The template's notes or name mark it as a copy, but Template Hub cannot verify its origin.",
    },
    UNTRUSTED: {
      description: "The template or its original is outside the cluster's trusted pools and VMID ranges.",
    },
    DISK_MISSING: { description: 'The template is a copy with a missing disk.' },
    MODIFIED: { description: 'The template is a copy whose settings were edited by hand.' },
    DRIFTED: {
      description:
        "The template is a copy, and the original's settings have changed since the copy was made.",
    },
  },
});

export const ClusterStatus = builder.enumType(stored.ClusterStatus, {
  name: 'ClusterStatus',
  description: 'Health of a cluster at its last scan.',
  values: {
    NEVER_SCANNED: { description: 'The cluster has not been scanned yet.' },
    ONLINE: { description: 'The cluster is reachable and healthy.' },
    DEGRADED: {
      description:
        'The cluster is reachable, but the scan was incomplete, a node is down, or quorum is lost.',
    },
    UNREACHABLE: {
      description: 'The scan failed because of a connection, certificate or authentication error.',
    },
  },
});

export const NodeState = builder.enumType(stored.NodeState, {
  name: 'NodeState',
  description: 'Availability of a node.',
  values: {
    ONLINE: { description: 'The node is an active cluster member.' },
    OFFLINE: { description: 'The cluster reports the node as down.' },
    UNKNOWN: {
      description:
        'The state of the node is unknown because the cluster has not been scanned or was unreachable at the last scan.',
    },
  },
});

export const RunKind = builder.enumType(stored.RunKind, {
  name: 'RunKind',
  description: 'The operation that a run performs.',
  values: {
    REPLICATION: { description: 'Creates missing replicas.' },
    REMOVAL: { description: 'Removes replicas that are no longer needed.' },
    CLASS_DEPLOY: { description: 'Creates the VMs of a class.' },
    CLASS_STUDENTS: { description: 'Changes the number of student VMs in a class.' },
    CLASS_RESET: { description: 'Recreates student VMs.' },
    CLASS_DELETE: { description: 'Removes the VMs of a class.' },
    BUILD: {
      description: 'Checks the source of a family for a new cloud image, and builds a template from it.',
    },
  },
});

export const RunTrigger = builder.enumType(stored.RunTrigger, {
  name: 'RunTrigger',
  description: 'The event that started a run.',
  values: {
    BOOT: { description: 'Server startup.' },
    TIMER: { description: 'The run was started automatically by the replication interval or cron schedule.' },
    MUTATION: { description: 'A GraphQL mutation.' },
    COMMAND: { description: 'A CLI command.' },
  },
});

export const RunStatus = builder.enumType(stored.RunStatus, {
  name: 'RunStatus',
  description: 'Execution status of a run. See `RunOutcome` for its result.',
  values: {
    QUEUED: {
      description: 'The run is waiting for another run to finish or for the cluster to become available.',
    },
    RUNNING: { description: 'The run is executing its steps.' },
    FINISHED: { description: 'The run has finished.' },
  },
});

export const RunOutcome = builder.enumType(stored.RunOutcome, {
  name: 'RunOutcome',
  description: 'How a finished run ended.',
  values: {
    SUCCEEDED: { description: 'All steps succeeded.' },
    PARTIAL: {
      description: 'Some steps succeeded, but others failed or could not be planned because a read failed.',
    },
    FAILED: { description: 'No step succeeded.' },
    CANCELLED: { description: 'The run was cancelled.' },
  },
});

export const StepKind = builder.enumType(stored.StepKind, {
  name: 'StepKind',
  description: 'The operation that a step performs.',
  values: {
    REPLICA: { description: 'Creates a replica on another node.' },
    CLASS_TEACHER: { description: 'Creates the teacher VM of a class.' },
    CLASS_BASE: { description: 'Creates a base template for a class.' },
    CLASS_STUDENT: { description: 'Creates a student VM.' },
    REMOVE: { description: 'Removes a guest that Template Hub created.' },
    UPDATE: { description: 'Applies the current settings of the original template to an existing copy.' },
    TRANSFER: { description: 'Copies a template to another cluster.' },
    BUILD: { description: 'Builds a template from a cloud image.' },
  },
});

export const StepPhase = builder.enumType(stored.StepPhase, {
  name: 'StepPhase',
  description: 'Execution phase of a step.',
  values: {
    PLANNED: { description: 'The step has not started.' },
    DOWNLOADING: { description: 'Proxmox is downloading a cloud image and checking its digest.' },
    IMPORTING: { description: 'Proxmox is importing the cloud image into a new VM.' },
    CUSTOMIZING: { description: 'The VM is running cloud-init to apply packages and a cloud-config.' },
    TESTING: { description: 'A throwaway clone of the VM is booting.' },
    CLONING: { description: 'Proxmox is cloning the source guest.' },
    PREPARING: { description: 'The guest is being configured.' },
    MIGRATING: { description: 'The clone is migrating to its target node.' },
    CONVERTING: { description: 'The guest is being converted to a template.' },
    REGISTERING: { description: 'The result of the step is being recorded in the database.' },
    STARTING: { description: 'The guest is starting.' },
    REMOVING: { description: 'The guest is being removed.' },
    ROLLING_BACK: { description: 'The step is undoing its changes by deleting the partially created guest.' },
    DONE: { description: 'The step succeeded.' },
    FAILED: { description: 'The step failed permanently.' },
    CANCELLED: { description: 'The step was cancelled.' },
  },
});

export const ChangeKind = builder.enumType(stored.ChangeKind, {
  name: 'ChangeKind',
  description: 'Type of change to a template.',
  values: {
    DISCOVERED: { description: 'A scan found the template for the first time.' },
    MOVED: { description: 'The template moved to another node.' },
    RENAMED: { description: 'The template was renamed.' },
    MISSING: { description: 'A complete scan of the cluster found that the template no longer exists.' },
    REAPPEARED: { description: 'A scan found a template that had previously been marked as missing.' },
    REPLICATED: { description: 'A run created the replica.' },
    REBUILT: { description: "The template's content was replaced." },
    OUTDATED: {
      description: 'The replica became outdated because the content of its source template changed.',
    },
    ORPHANED: { description: 'The source template of the replica no longer exists.' },
    REGISTERED: { description: 'The template was registered as the base template of a class.' },
    REMOVED: { description: 'Template Hub removed the template.' },
    UNTRACKED_FOUND: {
      description:
        'A guest was found that is marked as created by Template Hub but is not recorded in the database.',
    },
  },
});

export const HubEventKind = builder.enumType(stored.HubEventKind, {
  name: 'HubEventKind',
  description: 'Type of a webhook event that concerns a cluster, a run or a template family.',
  values: {
    CLUSTER_UNREACHABLE: { description: 'A previously reachable cluster became unreachable.' },
    CLUSTER_CERTIFICATE_CHANGED: {
      description:
        'A cluster presented an untrusted certificate, so Template Hub stopped sending requests to that cluster.',
    },
    CLUSTER_AUTH_FAILED: {
      description: 'A cluster rejected the Proxmox credentials that Template Hub uses.',
    },
    CLUSTER_RECOVERED: { description: 'A cluster is reachable again.' },
    RUN_FINISHED: {
      description:
        'A run succeeded or was cancelled. This event is not emitted for automatic runs that had nothing to do.',
    },
    RUN_FAILED: { description: 'A run failed completely or partially.' },
    VERSION_DISCOVERED: { description: 'A new version of a template family was discovered.' },
    VERSION_READY: { description: 'A version of a template family became available on all required nodes.' },
    VERSION_REVOKED: { description: 'A version of a template family was revoked.' },
    CHANNEL_MOVED: { description: 'A channel of a template family now points to a different version.' },
    PROBLEM_OPENED: {
      description:
        'An error or warning has lasted five minutes, has become worse, or is no longer acknowledged.',
    },
    PROBLEM_RESOLVED: { description: 'A problem that was announced with `PROBLEM_OPENED` has ended.' },
  },
});

export const ClassState = builder.enumType(stored.ClassState, {
  name: 'ClassState',
  description: 'Deployment state of a class.',
  values: {
    DRAFT: { description: 'The class has no VMs yet.' },
    DEPLOYING: { description: 'The class VMs are being created.' },
    READY: { description: 'All class VMs exist.' },
    DEGRADED: {
      description:
        'Some VMs of the class are missing, or some of its guests are still waiting to be removed.',
    },
    DELETING: { description: 'The class VMs are being removed.' },
    DELETED: { description: 'The class VMs were removed.' },
  },
});

export const MachineRole = builder.enumType(stored.MachineRole, {
  name: 'MachineRole',
  description: 'Whether the VM belongs to the teacher or a student.',
  values: {
    TEACHER: { description: 'The teacher VM.' },
    STUDENT: { description: 'A student VM.' },
  },
});

export const MachineState = builder.enumType(stored.MachineState, {
  name: 'MachineState',
  description: 'Last known state of a class VM.',
  values: {
    PLANNED: { description: 'The VM has not been created yet.' },
    PRESENT: { description: 'The VM exists.' },
    MISSING: { description: 'The VM no longer exists.' },
    IMPORTED: {
      description: 'The VM was imported from the legacy database and has not been verified by a scan.',
    },
  },
});

export const LeftoverGuestRole = builder.enumType(stored.LeftoverGuestRole, {
  name: 'LeftoverGuestRole',
  description: 'The original purpose of a guest that Template Hub created but no longer uses.',
  values: {
    TEACHER: { description: 'The teacher VM of a class.' },
    BASE: { description: 'A base template of a class.' },
    STUDENT: { description: 'A student VM of a class.' },
    REPLICA: { description: 'A replica.' },
    TRANSFER: { description: 'A guest left behind by an incomplete template transfer from another cluster.' },
  },
});

export const LeftoverGuestState = builder.enumType(stored.LeftoverGuestState, {
  name: 'LeftoverGuestState',
  description: 'Cleanup state of a leftover guest.',
  values: {
    PENDING_REMOVAL: { description: 'The guest will be removed as soon as nothing blocks its removal.' },
    UNKNOWN: {
      description:
        'The guest is marked as created by Template Hub, but the database has no record of its creation. Template Hub reports the guest and never modifies it.',
    },
  },
});
