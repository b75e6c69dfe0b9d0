/**
 * A copy of a class base holds that base's content on another node. It is itself recorded as a base of the class, with
 * `isBaseCopy` set, and its source VMID and source generation are those of the base rather than of the original.
 *
 * Being a copy is recorded once, because nothing else shows it after the base is gone. Whether a copy still matches its
 * base follows from the current rows (`findMatchingBase`). `base-copy-states.ts` says what becomes of one that does not.
 */
import type { TemplateRow } from '../template-rows.ts';
import { mayHaveChangedSinceCopy, wasCopyReopened } from './generation.ts';
import { isSameCluster } from './relatives.ts';

/** Selects a `BaseRow`. */
export const baseColumns = {
  vmid: true,
  clusterId: true,
  clusterIp: true,
  classId: true,
  state: true,
  isClassTemplate: true,
  isBaseCopy: true,
  replicate: true,
  generation: true,
  sourceVmid: true,
  sourceGeneration: true,
  createdAt: true,
  discoveredAt: true,
  copiedAt: true,
  reopenedAt: true,
} as const;

export type BaseRow = Pick<TemplateRow, keyof typeof baseColumns>;

const tokenPrefix = 'base-copy-';

/** Returns the token of a step that copies a base. The copy's marker holds it, so it survives a lost database. */
export function formatBaseCopyToken(unique: string): string {
  return `${tokenPrefix}${unique}`;
}

/** Returns whether the token of a step or a marker belongs to a copy of a base. */
export function isBaseCopyToken(token: string): boolean {
  return token.startsWith(tokenPrefix);
}

/**
 * Returns the base whose content a row holds, which is the row itself unless it is a copy. Returns undefined for a copy
 * that was changed, or whose base was deleted, rebuilt, reopened, adopted or registered for another class.
 *
 * @param rows - At least the bases of the row's class.
 */
export function findMatchingBase<Row extends BaseRow>(row: Row, rows: readonly Row[]): Row | undefined {
  if (!row.isBaseCopy) return row;
  if (wasCopyReopened(row)) return undefined;
  // The legacy application also copied copies. Leaving out each visited row ends a cycle.
  const others = rows.filter((other) => other !== row && other.state !== 'MISSING');
  const source = others.find((other) => isSourceBase(other, row) && isUnchangedSinceCopy(other, row));
  return source && findMatchingBase(source, others);
}

type Member = Pick<
  BaseRow,
  'vmid' | 'sourceVmid' | 'classId' | 'clusterId' | 'clusterIp' | 'isClassTemplate'
>;

/** Returns whether a row's source VMID is that of `base`, and they are two bases of the same known class. */
export function isSourceBase(base: Member, row: Member): boolean {
  if (!base.isClassTemplate || !row.isClassTemplate || base.vmid === row.vmid) return false;
  const isSameClass = row.classId !== null && base.classId === row.classId;
  return base.vmid === row.sourceVmid && isSameClass && isSameCluster(base, row);
}

/** Returns whether a base still has the content that was copied. */
function isUnchangedSinceCopy(
  base: Pick<BaseRow, 'generation' | 'reopenedAt' | 'discoveredAt'>,
  copy: Pick<BaseRow, 'sourceGeneration' | 'copiedAt' | 'discoveredAt' | 'createdAt'>,
): boolean {
  if (mayHaveChangedSinceCopy(base, copy)) return false;
  if (copy.sourceGeneration !== null) return copy.sourceGeneration === base.generation;
  // An imported copy has no source generation, but it cannot be a copy of a template that came after it.
  return base.discoveredAt === null || base.discoveredAt <= (copy.discoveredAt ?? copy.createdAt);
}

/** Returns whether the guest that has a copy's source VMID came after the copy, so that it is another machine. */
export function isNewerThanCopy(
  base: Partial<Pick<BaseRow, 'discoveredAt'>>,
  copy: Pick<BaseRow, 'copiedAt' | 'discoveredAt' | 'createdAt'>,
): boolean {
  return (
    (base.discoveredAt?.getTime() ?? 0) > (copy.copiedAt ?? copy.discoveredAt ?? copy.createdAt).getTime()
  );
}

/**
 * Returns whether a scan must record a change of this template in `reopenedAt`, because no source generation would
 * reveal it. That applies to an imported copy and to its base.
 */
export function needsChangeTime(row: BaseRow, rows: readonly BaseRow[]): boolean {
  const isImportedCopy = (other: BaseRow) => other.isBaseCopy && other.sourceGeneration === null;
  return isImportedCopy(row) || rows.some((other) => isImportedCopy(other) && other.sourceVmid === row.vmid);
}
