/**
 * A content stamp records what a configuration does not show about the disks of an original or a registered base. A scan
 * compares it with fresh readings (`scan/stamps.ts`). The first reading of anything is a baseline, and never a change.
 *
 * | Evidence                                | Change      | No change                                            |
 * | --------------------------------------- | ----------- | ---------------------------------------------------- |
 * | The last creation or conversion task    | `CONVERTED` | The task has left the history, or an older one shows |
 * | The last restore task                   | `RESTORED`  | The same                                             |
 * | The guest's `uid`                       | `CONVERTED` | The guest gains or loses its `uid`                   |
 * | The usage of a VM's disk (`volumes.ts`) | `WRITTEN`   | The disk was moved or migrated                       |
 *
 * Every change outdates the copies. `CONVERTED` also starts a new build. Everything here is pure.
 */
import { z } from 'zod';
import type { ObservedTemplate, OriginTask, TemplateDetails } from '../observation.ts';
import type { TemplateRow } from '../template-rows.ts';
import { hasOtherUsage, stampVolumes, volumeStampSchema, type VolumeFacts } from './volumes.ts';

const stampSchema = z.object({
  uid: z.string().optional(),
  /** Undefined until the guest's tasks have been read. */
  tasks: z
    .object({
      /** The UPIDs of the latest known tasks of each kind (see `TaskTrail`). */
      origin: z.string().optional(),
      resize: z.string().optional(),
      relocation: z.string().optional(),
      /** A task that started before this time, in epoch seconds, is no news. */
      since: z.number(),
    })
    .optional(),
  /**
   * When a scan found a new conversion of a guest that has its predecessor's identifiers, in epoch milliseconds. It
   * distinguishes their builds.
   */
  reconvertedAt: z.number().optional(),
  /** When a scan last found that a disk was replaced or written to, in epoch milliseconds. */
  changedAt: z.number().optional(),
  volumes: z.array(volumeStampSchema),
});

export type ContentStamp = z.output<typeof stampSchema>;

export type StampRow = Partial<Pick<TemplateRow, 'contentStamp' | 'node' | 'identity'>>;

type StampedTemplate = Pick<ObservedTemplate, 'node' | 'details'>;

export function readStamp({ contentStamp }: StampRow = {}): ContentStamp | undefined {
  return contentStamp ? stampSchema.parse(JSON.parse(contentStamp)) : undefined;
}

/** Returns the columns that store a stamp, or the absence of one. */
export function toStampColumns(stamp: ContentStamp | undefined) {
  return {
    contentStamp: stamp ? JSON.stringify(stamp) : null,
    hasStaleBase: stamp?.volumes.some(({ isStale }) => isStale) ?? false,
  };
}

/** Returns the columns for a template that has migrated and could not be read. A migration can change a disk's usage. */
export function forgetUsage(row: StampRow) {
  const stamp = readStamp(row);
  const volumes = stamp?.volumes.map((volume) => ({ ...volume, used: undefined })) ?? [];
  return stamp && toStampColumns({ ...stamp, volumes });
}

/** Applies the table above. */
export function findContentChange({ node, details }: StampedTemplate, row: StampRow) {
  const stamp = readStamp(row);
  if (!stamp || !details) return undefined;
  const rebuild = findRebuild(details, stamp);
  if (rebuild) return rebuild;
  const isRelocated = node !== row.node || wasRelocated(details, stamp);
  return !isRelocated && hasOtherUsage(details, stamp.volumes) ? 'WRITTEN' : undefined;
}

function findRebuild(details: TemplateDetails, stamp: ContentStamp): 'CONVERTED' | 'RESTORED' | undefined {
  const origin = findNewOrigin(details, stamp);
  if (origin) return origin.action === 'restore' ? 'RESTORED' : 'CONVERTED';
  return compareUids(details, stamp) === 'OTHER' ? 'CONVERTED' : undefined;
}

function findNewOrigin({ taskTrail }: TemplateDetails, { tasks }: ContentStamp): OriginTask | undefined {
  const origin = taskTrail?.origin;
  return origin && tasks && origin.upid !== tasks.origin && origin.startTime >= tasks.since
    ? origin
    : undefined;
}

function compareUids({ uid }: TemplateDetails, stamp: ContentStamp): 'SAME' | 'OTHER' | undefined {
  if (uid === undefined || stamp.uid === undefined) return undefined;
  return uid === stamp.uid ? 'SAME' : 'OTHER';
}

function wasRelocated({ taskTrail }: TemplateDetails, { tasks }: ContentStamp): boolean {
  return taskTrail?.relocation !== undefined && taskTrail.relocation !== tasks?.relocation;
}

/**
 * Returns whether a stamp shows that another guest has taken a row's VMID. Without a `uid`, a container that was
 * converted again counts as another one, because nothing identifies it.
 */
export function isOtherGuest(
  { kind, details }: Partial<Pick<ObservedTemplate, 'kind' | 'details'>>,
  row: StampRow,
): boolean {
  const stamp = readStamp(row);
  if (!stamp || !details) return false;
  const uids = compareUids(details, stamp);
  return uids ? uids === 'OTHER' : kind === 'lxc' && findRebuild(details, stamp) === 'CONVERTED';
}

/**
 * Returns a template's stamp after a scan. What the scan could not read stays as it was.
 *
 * @param scan.at - The start of the scan, in epoch milliseconds.
 * @param scan.isChanged - Whether the scan has found other content on the template's disks.
 */
export function renewStamp(
  { node, details }: StampedTemplate & { details: TemplateDetails },
  row: StampRow | undefined,
  { at, hasSnapshot, isChanged }: Pick<VolumeFacts, 'hasSnapshot'> & { at: number; isChanged?: boolean },
): ContentStamp {
  const stored = row?.identity === details.identity ? readStamp(row) : undefined;
  const rebuild = stored && findRebuild(details, stored);
  const own = stored && compareUids(details, stored) !== 'OTHER' ? stored : undefined;
  const resize = details.taskTrail?.resize;
  const changedAt = isChanged ? at : own?.changedAt;
  return {
    uid: details.uid,
    tasks: stampTasks(details, own, at),
    reconvertedAt: { CONVERTED: at, RESTORED: undefined, NONE: stored?.reconvertedAt }[rebuild ?? 'NONE'],
    // A rebuild or a restore has a date of its own.
    changedAt: rebuild || !own ? undefined : changedAt,
    volumes: stampVolumes(details, own?.volumes, {
      hasSnapshot,
      hasMigrated: node !== row?.node,
      isRelocated: own !== undefined && wasRelocated(details, own),
      hasNewResize: resize !== undefined && resize !== own?.tasks?.resize,
      isReconverted: rebuild === 'CONVERTED',
      isFirstReading: own?.tasks === undefined,
    }),
  };
}

function stampTasks(
  details: TemplateDetails,
  stamp: ContentStamp | undefined,
  at: number,
): ContentStamp['tasks'] {
  const { taskTrail: trail } = details;
  const before = stamp?.tasks;
  if (!trail) return before;
  const resize = trail.resize ?? before?.resize;
  const relocation = trail.relocation ?? before?.relocation;
  if (stamp && before && !findNewOrigin(details, stamp))
    return { origin: before.origin, resize, relocation, since: before.since };
  const { upid, startTime = 0, isConclusive = false } = trail.origin ?? {};
  // The guest's own task may be hidden for now, as on a node that is off. It must not pass for a rebuild later.
  const since = isConclusive ? startTime : Math.max(startTime, Math.floor(at / 1000));
  return { origin: upid, resize, relocation, since };
}

/** How far a node's clock may be ahead of ours without making a copy look older than its original. */
const clockToleranceMs = 5 * 60_000;

/**
 * Returns whether the first reading of a template's tasks shows that it was rebuilt after one of its current copies was
 * made. No stamp could reveal that rebuild.
 */
export function hasMissedRebuild(
  { details }: StampedTemplate,
  row: TemplateRow,
  rows: readonly TemplateRow[],
): boolean {
  const origin = details?.taskTrail?.origin;
  // An adopted replica may well be younger than the other replicas.
  if (!origin || readStamp(row)?.tasks || details.marker?.kind === 'original') return false;
  return rows.some(
    ({ sourceVmid, sourceClusterId, sourceGeneration, state, isClassTemplate, isBaseCopy, copiedAt }) =>
      sourceVmid === row.vmid &&
      sourceClusterId === null &&
      sourceGeneration === details.generation &&
      state === 'PRESENT' &&
      (isBaseCopy || !isClassTemplate) &&
      copiedAt !== null &&
      copiedAt.getTime() + clockToleranceMs < origin.startTime * 1000,
  );
}
