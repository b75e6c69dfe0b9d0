import { z } from 'zod';
import { rollbackStateSchema, StepFailure, type StepPhase, type StepRow } from '../jobs/index.ts';

const vmidSchema = z.int().min(100).max(999_999_999);

/**
 * How a guest is made, whatever it is for: clone, prepare, migrate, convert, start, each but the first optional. It is
 * stored as JSON in the step's `parameters`, so that any process can go on with it.
 */
export const cloneOptionsSchema = z.object({
  /** Full copy; false is a linked clone. */
  full: z.boolean().default(true),
  /** The clone call names the target node itself (shared storage); otherwise the guest is migrated there. */
  cloneTarget: z.boolean().default(false),
  /** Storage of the copy, for full clones. */
  cloneStorage: z.string().optional(),
  cloneFormat: z.enum(['raw', 'qcow2', 'vmdk']).optional(),
  pool: z.string().optional(),
  /** Storage, or map `a:b,c:d`, on the target node. */
  migrateStorage: z.string().optional(),
  /** KiB/s, for the clone and for the migration. */
  bandwidthLimit: z.int().positive().optional(),
  /** CD drives of the copy to be emptied before it moves. */
  detach: z.array(z.string()).default([]),
  /** Keys of the copy's config to set and to take out before it moves. Its protection is always taken off. */
  set: z.record(z.string(), z.string()).default({}),
  remove: z.array(z.string()).default([]),
  /** Text above the marker in the description. */
  note: z.string().optional(),
  /** Convert to a template in the end. */
  convert: z.boolean().default(true),
  /** Snapshot to make once it is in place, for example to reset to. */
  snapshot: z.string().optional(),
  /** Start it in the end. */
  start: z.boolean().default(false),
  /** The range new ids are taken from; without it `nextid` decides. */
  vmids: z.object({ first: vmidSchema, last: vmidSchema }).optional(),
  /** Storages the copy reads and writes, for the limits: `node/name`, or `name` where shared. */
  storages: z.array(z.string()).default([]),
  /** Tokens of steps of the same run that must be DONE before this one begins. */
  after: z.array(z.string()).default([]),
  /** Where the copy leaves its cluster: what its storages and bridges are called there (`a:b,c:d`). */
  crossing: z
    .object({
      storage: z.string(),
      bridge: z.string().optional(),
      /** What it was planned from, as a fingerprint: refused once, it is not sent again until this is another. */
      basis: z.string(),
      /** So many copies go there at a time. */
      atOnce: z.int().positive().default(2),
    })
    .optional(),
  /** Token of the step whose guest is the source: its vmid and node are filled in when it is DONE. */
  sourceStep: z.string().optional(),
});

/** How a guest is removed. Only guests with our own marker are, and originals that their family gives up. */
export const removeOptionsSchema = z.object({
  /** Stop it first when it runs; otherwise a running guest is a failure. */
  stop: z.boolean().default(false),
  /** The marker must name this class. */
  classId: z.int().optional(),
  /** The marker must have this token: it is the very copy that was meant. */
  made: z.string().optional(),
  /** It was never finished: a protection that it has is its source's, and is taken off. */
  halfMade: z.boolean().default(false),
  /** It is an original: it must still be the very one that was given up. */
  original: z
    .object({ name: z.string(), generation: z.string(), family: z.string(), version: z.string() })
    .optional(),
  after: z.array(z.string()).default([]),
});

export type CloneOptions = z.output<typeof cloneOptionsSchema>;
export type CloneOptionsInput = z.input<typeof cloneOptionsSchema>;
export type RemoveOptions = z.output<typeof removeOptionsSchema>;
export type RemoveOptionsInput = z.input<typeof removeOptionsSchema>;

/** An original as it was when it was settled that it goes. */
export interface RetiredOriginal {
  readonly name: string;
  /** As `fingerprintGeneration` tells it: uuid, time of creation and disks. */
  readonly generation: string;
  readonly family: string;
  readonly version: string;
}

const cloneStateSchema = z.object({
  ...rollbackStateSchema.shape,
  recipe: cloneOptionsSchema,
  /** The copy's configuration was made its own: what it inherited and was not to is taken off. */
  prepared: z.boolean().default(false),
  /** Fingerprint of the guest that the step's own task made under its id: by it a guest that lost its marker is known. */
  made: z.string().optional(),
  /** Ids that turned out not to be usable. */
  avoid: z.array(z.int()).default([]),
  /** What an administrator has to know although the step went on. */
  advice: z.string().optional(),
});

const removeStateSchema = z.object({
  recipe: removeOptionsSchema,
  /** What an administrator has to know of what stays. */
  advice: z.string().optional(),
});

export type CloneState = z.output<typeof cloneStateSchema>;
export type RemoveState = z.output<typeof removeStateSchema>;

/** What a step that makes a guest keeps as JSON. @throws ZodError when the stored text is damaged. */
export function readCloneState(step: Pick<StepRow, 'parameters'>): CloneState {
  return cloneStateSchema.parse(JSON.parse(step.parameters));
}

/** Code of what made a copy fail, also where what was made of it could then not be removed: that is the step's own. */
export function readFailureCode(step: Pick<StepRow, 'parameters' | 'errorCode'>): string | null {
  return readCloneState(step).because?.errorCode ?? step.errorCode;
}

/** What a step that removes a guest keeps as JSON. @throws ZodError when the stored text is damaged. */
export function readRemoveState(step: Pick<StepRow, 'parameters'>): RemoveState {
  return removeStateSchema.parse(JSON.parse(step.parameters));
}

export function readRemoveOptions(step: Pick<StepRow, 'parameters'>): RemoveOptions {
  return readRemoveState(step).recipe;
}

export function formatCloneState(state: CloneState): string {
  return JSON.stringify(state);
}

export function formatRemoveState(state: RemoveState): string {
  return JSON.stringify(state);
}

/** The text stored for a new step. */
export function formatInitialState(recipe: CloneOptions | RemoveOptions): string {
  return JSON.stringify({ recipe });
}

/** The phase after one in which a guest was brought to its node, or made a template: only what there is to do. Pure. */
export function nextPhase(
  after: 'MIGRATING' | 'CONVERTING',
  { convert, snapshot, start }: Pick<CloneOptions, 'convert' | 'snapshot' | 'start'>,
): StepPhase {
  if (after === 'MIGRATING' && convert) return 'CONVERTING';
  return snapshot !== undefined || start ? 'STARTING' : 'REGISTERING';
}

/** The id the step has claimed; a step without one never gets this far. */
export function requireVmid({ id, vmid }: Pick<StepRow, 'id' | 'vmid'>): number {
  if (vmid !== null) return vmid;
  throw new StepFailure('leave', {
    code: 'INTERNAL',
    message: `Step ${id} has no vmid in a phase that needs one.`,
  });
}
