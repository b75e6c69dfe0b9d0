/**
 * The JSON in the `parameters` column of clone and update steps. Stored steps use these keys, so do not rename them.
 */
import { z } from 'zod';
import { classImageSchema } from '../domain/class-image.ts';
import { vmidSchema } from '../domain/vmid.ts';
import { rollbackStateSchema, StepFailure, type StepPhase, type StepRow } from '../jobs/index.ts';

const vmidRangeSchema = z.object({ first: vmidSchema, last: vmidSchema });

/** The method of a copy that migrates a linked clone in place of a full one (see `isLinkedCloneIndependent`). */
export const linkedMigration = 'LINKED_MIGRATE';
/** The method of a copy that is also a linked clone in place of a full one, but stays on its source's node. */
export const linkedCopy = 'LINKED_COPY';

/** Returns whether a step or route makes a linked clone in place of a full one. */
export function usesLinkedClone({ method }: { method: string | null }): boolean {
  return method === linkedMigration || method === linkedCopy;
}

/** The options that depend on where the source's disks are stored. */
const routeOptions = {
  /** Whether to clone directly to the target node (shared storage) instead of migrating. */
  cloneTarget: z.boolean().default(false),
  /** Target storage of a full clone. */
  cloneStorage: z.string().optional(),
  cloneFormat: z.enum(['raw', 'qcow2', 'vmdk']).optional(),
  /** The storage to migrate the disks to, or a list of `source:target` storage pairs such as `a:b,c:d`. */
  migrateStorage: z.string().optional(),
};

/** A way to copy a template to a step's target node, and the sources to which it applies. */
const sourceRouteSchema = z.object({
  ...routeOptions,
  method: z.string(),
  /** Whether the route is slower than the planned route, and is therefore used only after a failure. */
  isFallback: z.boolean(),
  /** Names of the local storages that the copy uses on the source node. */
  sourceStorages: z.array(z.string()),
  /** Keys of the other storages that the copy uses. */
  storages: z.array(z.string()),
  /**
   * The templates to which the route applies. An entry without a VMID refers to the copy that the same run
   * creates on that node.
   */
  holders: z.array(z.object({ node: z.string(), vmid: z.int().optional() })),
});

export type SourceRoute = z.output<typeof sourceRouteSchema>;

/** An ISO image for a CD drive. `size` is in bytes. */
const bootIsoSchema = z.object({
  drive: z.string(),
  storage: z.string(),
  volume: z.string(),
  size: z.number(),
});

export type BootIso = z.output<typeof bootIsoSchema>;

/**
 * Options for cloning a guest and then optionally configuring, migrating, converting and starting it. Stored
 * under `recipe` in the step's `parameters` JSON, so that any server can resume the step.
 */
export const cloneOptionsSchema = z.object({
  /**
   * Whether to create a full copy instead of a linked clone. This is also true for `linkedMigration`, where the clone
   * is linked and the migration turns it into a full copy.
   */
  full: z.boolean().default(true),
  ...routeOptions,
  pool: z.string().optional(),
  /** Bandwidth limit in KiB/s. Applies to both the clone and the migration. */
  bandwidthLimit: z.int().positive().optional(),
  /** CD drives to eject before the migration. */
  detach: z.array(z.string()).default([]),
  /** The ISO images to insert once the guest is on its target node. */
  insert: z.array(bootIsoSchema).optional(),
  /** Configuration options to set on the clone before it is migrated. An empty value removes the option. */
  set: z.record(z.string(), z.string()).default({}),
  remove: z.array(z.string()).default([]),
  /** The tags that a recovered original gets once it is finished. */
  finalTags: z.array(z.string()).optional(),
  /** Text to insert at the top of the new guest's description. */
  note: z.string().optional(),
  /** Whether to convert the guest to a template. */
  convert: z.boolean().default(true),
  /** Name of a snapshot to take once the guest is on its target node. */
  snapshot: z.string().optional(),
  /** Whether to start the finished guest. */
  start: z.boolean().default(false),
  /** VMID range to allocate from. For the default, see `defaultVmidRange`. */
  vmids: vmidRangeSchema.optional(),
  /**
   * A VMID that is reserved for this guest. `vmids` applies only if another guest or a volume uses this VMID.
   */
  vmid: vmidSchema.optional(),
  /** Number of the student for whom the guest is created. */
  student: z.int().optional(),
  /** The image that a student, or a base that a class makes, gets. */
  image: classImageSchema.optional(),
  /** Keys (see `getStorageKey`) of the storages used by the copy. Used to limit concurrency per storage. */
  storages: z.array(z.string()).default([]),
  /** The tokens that identify this step's prerequisites: steps in the same run that must be DONE first. */
  after: z.array(z.string()).default([]),
  /** Options of a cross-cluster transfer. Storage and bridge mappings have the form `a:b,c:d`. */
  crossing: z
    .object({
      storage: z.string(),
      bridge: z.string().optional(),
      /** The VMID range of the target cluster. */
      vmids: vmidRangeSchema.optional(),
      /** Maximum number of concurrent transfers to the target cluster. */
      concurrency: z.int().positive().default(2),
    })
    .optional(),
  /** Token of the step that creates the source guest. */
  sourceStep: z.string().optional(),
  /**
   * Whether the step is a capture, which publishes a class's teacher VM as a base template. `cloneSourceVmid` is then
   * the teacher VM, and `sourceGeneration` identifies the publication (see `formatPublishedGeneration`).
   */
  capture: z.boolean().optional(),
  /** The templates that the step can clone, the planned source first. By default, the source is fixed. */
  sources: z.array(sourceRouteSchema).optional(),
  /** Digest of the settings and CD media that the copy must have (see `digestContent`). */
  content: z.string().optional(),
});

/** Options for giving an existing copy the settings of its original. They contain no setting values. */
const updateOptionsSchema = z.object({
  /** The copy's VMID. The step's own `vmid` column is for guests that a step creates or removes. */
  vmid: vmidSchema,
  node: z.string(),
  /** The copy's own generation. Guards against VMID reuse. */
  generation: z.string(),
  /** Digest of the copy's settings at planning time. Guards against overwriting a manual edit. */
  baseline: z.string(),
  keys: z.array(z.string()),
  /** The link's bridge mapping, in the form `a:b,c:d`. */
  bridges: z.string().optional(),
});

export type UpdateOptions = z.output<typeof updateOptionsSchema>;
export type CloneOptions = z.output<typeof cloneOptionsSchema>;
export type CloneOptionsInput = z.input<typeof cloneOptionsSchema>;

/** The step's latest task that writes disks (see `PoolWatch`). */
const diskWriteSchema = z.object({
  phase: z.string(),
  clusterId: z.string(),
  node: z.string(),
  /** The LVM-thin storages that the task writes to. */
  pools: z.array(
    z.object({ storage: z.string(), vgname: z.string().optional(), thinpool: z.string().optional() }),
  ),
  /** The nominal size of the disks, if it is known. */
  bytes: z.number().optional(),
  /** In KiB/s. */
  bandwidthLimit: z.number().optional(),
  /**
   * The time by which the pools must be read again, in epoch milliseconds. If it is missed, a pool could have been full
   * unnoticed, and the copy is rejected. Set only if the write could fill a pool, and until `PoolWatch.confirm` accepts
   * it.
   */
  checkBy: z.number().optional(),
});

export type DiskWrite = z.output<typeof diskWriteSchema>;

/** The volumes with the step's VMID that no guest uses. Each is reported as an error until a scan finds it gone. */
export const leftVolumesSchema = z.array(
  z.object({
    clusterId: z.string(),
    node: z.string(),
    volume: z.string(),
    vmid: z.int(),
    /** Whether a task of the step provably created the volume, or failed to delete it. Otherwise, its origin is unknown. */
    isProven: z.boolean().optional(),
    /** The error that kept the step from deleting the volume or, if it is not proven, from checking its origin. */
    error: z.string().optional(),
  }),
);

export type LeftoverVolume = z.output<typeof leftVolumesSchema>[number];

const cloneStateSchema = z.object({
  ...rollbackStateSchema.shape,
  recipe: cloneOptionsSchema,
  /** Whether the PREPARING phase has removed unwanted options that the clone inherited from its source. */
  prepared: z.boolean().default(false),
  /** The clone's `boot` option before the ejection of its ISOs changed it. */
  bootOrder: z.string().optional(),
  /** Fingerprint of the guest that this step created. Identifies the guest if its marker is lost. */
  made: z.string().optional(),
  /** Identity of the clone that will become a template (see `fingerprintIdentity`). */
  identity: z.string().optional(),
  /** Identity of a class guest, which survives snapshot rollbacks (see `fingerprintMachine`). */
  machine: z.string().optional(),
  write: diskWriteSchema.optional(),
  /**
   * The partial volumes that the rollback may delete, and whether it has requested the temporary VM through which it
   * deletes them (see `phases/volume-holder.ts`).
   */
  partial: z
    .object({
      volumes: z.array(z.object({ node: z.string(), volume: z.string(), ctime: z.number().optional() })),
      isRequested: z.boolean(),
      /** The error with which the request for the temporary VM failed. */
      error: z.string().optional(),
    })
    .optional(),
  /** The error that kept the rollback from checking which volumes its task had created. */
  proofError: z.string().optional(),
  /** The tasks for which that check has to be repeated, each with a time by which it had ended, in epoch seconds. */
  uncheckedTasks: z.array(z.object({ upid: z.string(), endedBy: z.number() })).optional(),
  /**
   * The state of the teacher VM during a capture:
   * - `mustStart`: whether the VM was running and must be started again.
   * - `starts`: how often it had been started before the copy. A higher count later reveals a start during the copy.
   * - `isCaptured`: whether the VM is confirmed to have stayed off during the copy.
   */
  teacher: z
    .object({ mustStart: z.boolean(), starts: z.int(), isCaptured: z.boolean().optional() })
    .optional(),
  /** How many requests to start a transfer have timed out without a task being found for them. */
  timeouts: z.int().optional(),
  /** The digests of the firewall and the password that a transfer sends (see `readSentValues`). */
  sent: z.record(z.string(), z.string()).optional(),
  /** VMIDs of the sources from which this step failed to copy. */
  failedSources: z.array(z.int()).optional(),
  /** Fingerprints of the finished template. Set only if other steps may clone that template. */
  result: z.object({ generation: z.string(), configDigest: z.string() }).optional(),
  /** The storages of the finished template (see `listCloneStorages`). A stored step may lack them. */
  cloneStorages: z.array(z.string()).optional(),
  /** VMIDs that this step must not allocate again because they caused a conflict. */
  avoid: z.array(z.int()).default([]),
  /** The reason why the finished guest could not be started. */
  startError: z.string().optional(),
  /** The volumes without a guest that made this step skip a VMID. Only the first such step warns about them. */
  skippedVolumes: leftVolumesSchema.optional(),
  leftVolumes: leftVolumesSchema.optional(),
});

export type CloneState = z.output<typeof cloneStateSchema>;

/** Parses a clone step's `parameters`. @throws {ZodError} If the stored state is invalid. */
export function readCloneState(step: Pick<StepRow, 'parameters'>): CloneState {
  return cloneStateSchema.parse(JSON.parse(step.parameters));
}

/**
 * Returns the code of the error that made a copy fail, even if its rollback then failed with another code.
 */
export function readFailureCode(step: Pick<StepRow, 'parameters' | 'errorCode'>): string | null {
  return readCloneState(step).because?.errorCode ?? step.errorCode;
}

/** The database derives the columns `hasLeftVolumes` and `hasSkippedVolumes` from these keys. */
const volumeStateSchema = z.looseObject({
  leftVolumes: leftVolumesSchema.optional(),
  skippedVolumes: leftVolumesSchema.optional(),
});

/** Parses the recorded volumes in the `parameters` of any step, and keeps the other keys. */
export function readVolumeState(parameters: string): z.output<typeof volumeStateSchema> {
  return volumeStateSchema.parse(JSON.parse(parameters));
}

/** Returns whether a step's rollback has recorded partial volumes, even if the rest of its state is invalid. */
export function hasPartialVolumes({ parameters }: Pick<StepRow, 'parameters'>): boolean {
  return 'partial' in readVolumeState(parameters);
}

/** Parses an update step's `parameters`. @throws {ZodError} If the stored state is invalid. */
export function readUpdateOptions(step: Pick<StepRow, 'parameters'>): UpdateOptions {
  return z.object({ recipe: updateOptionsSchema }).parse(JSON.parse(step.parameters)).recipe;
}

export function formatCloneState(state: CloneState): string {
  return JSON.stringify(state);
}

/** Serializes the `parameters` of a new clone or update step. */
export function formatInitialState(recipe: CloneOptions | UpdateOptions): string {
  return JSON.stringify({ recipe });
}

/** Returns the next phase of a clone step, skipping phases that the clone options make unnecessary. */
export function nextPhase(
  after: 'MIGRATING' | 'CONVERTING',
  { convert, snapshot, start, insert }: Pick<CloneOptions, 'convert' | 'snapshot' | 'start' | 'insert'>,
): StepPhase {
  if (after === 'MIGRATING' && convert) return 'CONVERTING';
  // A template gets its ISO images before its conversion.
  const needsIsos = insert !== undefined && !convert;
  return snapshot !== undefined || start || needsIsos ? 'STARTING' : 'REGISTERING';
}

/** Returns the step's VMID. @throws {StepFailure} `INTERNAL` if the step has not claimed one. */
export function requireVmid({ id, vmid }: Pick<StepRow, 'id' | 'vmid'>): number {
  if (vmid !== null) return vmid;
  throw new StepFailure('leave', {
    code: 'INTERNAL',
    message: `Step ${id} cannot run its current phase because no VMID has been assigned to the step.`,
  });
}
