/** Describes the replication plan of a base in the terms of a class, as `registerClassTemplate` returns it. */
import type { ProblemCode } from '../../../domain/problem-codes.ts';
import type { BasePlan } from '../../replication/index.ts';
import { ClassError } from '../errors.ts';
import type { GuestPlan, PlannedGuest, RetainReason } from './types.ts';

/** A removal that waits for anything else, such as a linked clone, counts as `STILL_IN_USE`. */
const retainReasons: Partial<Record<ProblemCode, RetainReason>> = {
  NOT_MANAGED: 'NO_LONGER_MANAGED',
  NODE_UNREACHABLE: 'NODE_OFFLINE',
  PROTECTED: 'PROTECTED',
  HA_MANAGED: 'HA_MANAGED',
  REPLICATION_JOB: 'REPLICATION_JOB',
  STORAGE_REMOVED: 'STORAGE_REMOVED',
  FORBIDDEN: 'FORBIDDEN',
  LOCKED: 'LOCKED',
};

/** Lists the copies that a plan creates, removes and keeps. An update in place is none of those. */
export function toGuestPlan(
  { placements, copies, remove, keep }: BasePlan,
  guestKind: GuestPlan['guestKind'],
): GuestPlan {
  const role = 'BASE';
  return {
    guestKind,
    detach: [],
    storages: [],
    create: copies.map(toPlannedGuest),
    remove: remove.map(({ vmid, node, name }) => ({
      key: `remove-${vmid}`,
      role,
      vmid,
      node,
      name,
      halfMade: false,
      after: [],
    })),
    attempt: [],
    keep: keep.map(({ vmid, node, name, reason: { code, message } }) => ({
      role,
      vmid,
      node,
      name,
      reason: retainReasons[code] ?? 'STILL_IN_USE',
      message,
    })),
    warnings: [...new Set(placements.flatMap(({ warnings = [] }) => warnings.map(({ message }) => message)))],
  };
}

function toPlannedGuest({
  name,
  targetNode: node,
  migrate,
  clone,
  bytes,
}: BasePlan['copies'][number]): PlannedGuest {
  const withoutMigration = clone.target === undefined ? 'SAME_NODE' : 'TARGET';
  const transfer = migrate ? 'MIGRATE' : withoutMigration;
  return { key: `base-${node}`, role: 'BASE', name, node, full: true, transfer, bytes };
}

/**
 * Throws if no copy can start, whichever its node.
 *
 * @throws {ClassError} `NO_QUORUM`, `CLUSTER_UNREACHABLE`, `SOURCE_NOT_USABLE` or `COPY_NOT_POSSIBLE`
 */
export function assertCopyable({ blocker, placements }: BasePlan): void {
  if (blocker)
    throw new ClassError(
      blocker.code === 'NO_QUORUM' ? 'NO_QUORUM' : 'CLUSTER_UNREACHABLE',
      `${blocker.message}.`,
    );
  const find = (...codes: ProblemCode[]) =>
    placements.find(({ reason }) => reason && codes.includes(reason.code))?.reason;
  const unusable = find('VERSION_REVOKED', 'SOURCE_NOT_VERIFIED');
  if (unusable) throw new ClassError('SOURCE_NOT_USABLE', `${unusable.message}.`);
  const delay = find('SOURCE_UNAVAILABLE', 'SOURCE_LOCKED');
  if (delay) throw new ClassError('COPY_NOT_POSSIBLE', `${delay.message}.`);
}

/** Returns an error for each node that needs a copy, but cannot get one at present. It does not hold up the others. */
export function listSkippedNodes({ placements }: Pick<BasePlan, 'placements'>): ClassError[] {
  return placements.flatMap(({ sourceVmid, node, status, reason }) => {
    if (
      !reason ||
      status === 'EXCLUDED' ||
      reason.code === 'EXCLUDED_NODE' ||
      reason.code === 'SHARED_STORAGE'
    )
      return [];
    const message = `Node ${node} gets no copy of template ${sourceVmid} yet. ${reason.message}. It is copied automatically once that is fixed.`;
    return new ClassError(reason.code.startsWith('NO_SPACE') ? 'NO_SPACE' : 'NO_NODE', message, {
      field: ['replicate'],
    });
  });
}
