import { describeError } from '../../../lib/hub-error.ts';
import { fromRowKind } from '../../../inventory/lineage/row-kind.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import type { ProxmoxErrorCode } from '../../../proxmox/failures/failure-codes.ts';
import { isProxmoxError } from '../../../proxmox/failures/proxmox-error.ts';
import type { Store } from '../../../store/store.ts';
import { computePause } from '../../../lib/back-off.ts';
import type { Clock, Random } from '../../../lib/clock.ts';
import type { JudgedGuest, WrongGuest } from './find-tag-work.ts';
import type { KnownGuest } from './read-guests.ts';
import { noteIntent, noteTrouble, noteWanted, type TagTrouble } from './tag-notes.ts';
import { writeTags } from './write-tags.ts';

/** What the tags of a cluster's templates are put right with, as long as no other server does that. */
export interface TagTools {
  readonly client: ProxmoxClient;
  /** What is written goes through its transactions. */
  readonly store: Pick<Store, 'transaction'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: {
    info(fields: object, message: string): void;
    warn(fields: object, message: string): void;
  };
  readonly signal: AbortSignal;
}

/** Of these the cluster suffers, not the guest: its scans tell, and the one that reaches it begins anew. */
const ofCluster: readonly ProxmoxErrorCode[] = [
  'UNREACHABLE',
  'TLS_UNTRUSTED',
  'SAME_CLUSTER',
  'TIMEOUT',
  'UNAUTHENTICATED',
  'NO_QUORUM',
];

/** A minute after the first failure, later up to an hour. */
const backOff = { firstMs: 60_000, maxMs: 3_600_000 };

/**
 * Puts the tags of a template right, or writes down with words why that has to wait. Where somebody else changed it at the
 * same moment it is tried once more, by what is known then: `judgeAnew` tells, undefined where nothing is to be done.
 *
 * @returns false when the cluster does not answer, so that others would fail as well.
 */
export async function tendGuest(
  tools: TagTools,
  { isReachable, ...wrong }: WrongGuest,
  judgeAnew: () => Promise<JudgedGuest | undefined>,
): Promise<boolean> {
  const { clock, random } = tools;
  const { row, note } = wrong.guest;
  if (!isReachable) {
    const message = `node ${row.node} is not online`;
    await tell(tools, wrong.guest, { code: 'NODE_OFFLINE', message, retryAt: null });
    return true;
  }
  try {
    await putRight(tools, wrong).catch(async (error: unknown) => {
      if (!isProxmoxError(error, 'DIGEST_MISMATCH')) throw error;
      const anew = await judgeAnew();
      if (anew) await putRight(tools, anew);
    });
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    if (ofCluster.includes(error.code)) return false;
    const pause = computePause((note?.failures ?? 0) + 1, backOff, random);
    const retryAt = new Date(clock.now() + pause);
    await tell(tools, wrong.guest, { code: error.code, message: describeError(error), retryAt });
  }
  return true;
}

async function putRight(
  { store, client, logger, signal }: TagTools,
  { guest, facts, wanted }: JudgedGuest,
): Promise<void> {
  const { clusterId } = client;
  const { id, vmid, node, kind, generation } = guest.row;
  await store.transaction((database) => noteIntent({ database, clusterId }, guest));
  const address = { vmid, node, kind: fromRowKind(kind) };
  const tags = await writeTags(client, { guest: address, generation, facts }, signal);
  if (tags === undefined) return;
  await store.transaction(async (database) => {
    await noteWanted({ database, clusterId }, guest, wanted);
    // As the next scan would find it.
    await database.template.updateMany({ where: { id }, data: { tags: tags.toSorted().join(';') } });
  });
  logger.info({ clusterId, vmid, before: guest.tags, tags }, 'tags of a template were put right');
}

async function tell(
  { store, client: { clusterId }, logger }: TagTools,
  guest: KnownGuest,
  { code, message: why, retryAt }: TagTrouble,
): Promise<void> {
  const { vmid, name } = guest.row;
  const message = `The tags of ${name} (${vmid} in ${clusterId}) are not right yet, and are tried again: ${why}`;
  logger.warn({ clusterId, vmid, code }, message);
  const trouble = { code, message, retryAt };
  await store.transaction((database) => noteTrouble({ database, clusterId }, guest, trouble));
}
