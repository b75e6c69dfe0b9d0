/** The JSON in the `parameters` column of removal steps. Stored steps use these keys, so do not rename them. */
import { z } from 'zod';
import { adviceSchema, type StepRow } from '../../jobs/index.ts';
import { leftVolumesSchema } from '../step-state.ts';

export const removalCauseSchema = z.enum([
  'REPLACED',
  'ORPHANED',
  'EXPIRED',
  'RETIRED',
  'RETIRED_ORIGINAL',
  'REQUESTED',
]);

/** Options for removing a guest created by Template Hub or the original template of a retired version. */
const removeOptionsSchema = z.object({
  /** Whether to stop a running guest instead of failing. */
  stop: z.boolean().default(false),
  /** The class ID expected in the guest's lineage marker. */
  classId: z.int().optional(),
  /** The stored form of `RemoveOptions.markerToken`. */
  made: z.string().optional(),
  /** Whether the guest was only partially created. If so, its inherited protection flag is cleared. */
  halfMade: z.boolean().default(false),
  /**
   * Set if a later step creates this student guest again, from the given base template and in the given pool. `vmid` is
   * the new guest's VMID, if that differs.
   */
  reset: z
    .object({ baseVmid: z.int().optional(), pool: z.string().optional(), vmid: z.int().optional() })
    .optional(),
  /** Identifies the guest in place of its lineage marker, which a student can edit (see `fingerprintGuest`). */
  fingerprint: z.string().optional(),
  /** Why a template is removed. Not set for class guests and incomplete copies. */
  cause: removalCauseSchema.optional(),
  /** Adds to the cause, for people. It names the accounts for which a replica is removed. */
  detail: z.string().optional(),
  /** Whether the replica stays if it is the last copy of its image, because the user did not give its VMID. */
  keepsLastCopy: z.boolean().optional(),
  /** The expected identity of the original to remove. `generation` comes from `fingerprintGeneration`. */
  original: z
    .object({ name: z.string(), generation: z.string(), family: z.string(), version: z.string() })
    .optional(),
  after: z.array(z.string()).default([]),
});

const removeStateSchema = z.object({
  recipe: removeOptionsSchema,
  /** Warnings about disk volumes that remain on storage after the guest is deleted. */
  advice: adviceSchema.optional(),
  leftVolumes: leftVolumesSchema.optional(),
});

interface MarkerCheck {
  /** The token that the guest's lineage marker must contain. Guards against VMID reuse. */
  markerToken?: string;
}

export type RemoveOptions = Omit<z.output<typeof removeOptionsSchema>, 'made'> & MarkerCheck;
export type RemoveOptionsInput = Omit<z.input<typeof removeOptionsSchema>, 'made'> & MarkerCheck;
export type RemoveState = z.output<typeof removeStateSchema>;

/** The properties that identified an original template when its removal was scheduled. */
export type RetiredOriginal = Readonly<NonNullable<RemoveOptions['original']>>;

/** Parses a removal step's `parameters`. @throws {ZodError} If the stored state is invalid. */
export function readRemoveState(step: Pick<StepRow, 'parameters'>): RemoveState {
  return removeStateSchema.parse(JSON.parse(step.parameters));
}

/** Returns the options of a removal step. @throws {ZodError} If the stored state is invalid. */
export function readRemoveOptions(step: Pick<StepRow, 'parameters'>): RemoveOptions {
  const { made, ...options } = readRemoveState(step).recipe;
  return { ...options, markerToken: made };
}

/** Serializes the `parameters` of a new removal step. */
export function formatRemoveOptions({ markerToken, ...options }: RemoveOptionsInput): string {
  return JSON.stringify({ recipe: removeOptionsSchema.parse({ ...options, made: markerToken }) });
}
