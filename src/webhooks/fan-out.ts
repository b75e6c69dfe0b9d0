import type { ChangeKind, HubEventKind } from '../../prisma/types.ts';
import type { Clock } from '../lib/clock.ts';
import type { Database } from '../store/database.ts';
import type { Store } from '../store/store.ts';

interface EnqueueContext {
  readonly store: Store;
  readonly clock: Clock;
}

/**
 * Queues deliveries of new changes and events for each active webhook that subscribes to them. Does not write
 * to the database if there is nothing new.
 */
export async function enqueueDeliveries(context: EnqueueContext): Promise<void> {
  const { prisma } = context.store;
  const active = await prisma.webhook.findMany({
    where: { active: true },
    select: { id: true, cursor: true, eventCursor: true },
  });
  if (active.length === 0) return;
  const last = await readLatestCursors(prisma);
  for (const webhook of active) {
    for (const source of deliverySources) {
      for (let seen = webhook[source.cursor]; seen < last[source.cursor];) {
        const next = await enqueueBatch(context, webhook.id, source);
        if (next === undefined) break;
        seen = next;
      }
    }
  }
}

/**
 * Queues a batch and advances the webhook's cursor in one transaction, so that each row is queued exactly
 * once. Returns the new cursor, or undefined if nothing is left or another server queued the batch.
 */
function enqueueBatch(
  { store, clock }: EnqueueContext,
  webhookId: number,
  source: (typeof deliverySources)[number],
): Promise<number | undefined> {
  return store.transaction(async (database) => {
    await lockEventTables(database, store.provider);
    const webhook = await database.webhook.findUnique({ where: { id: webhookId } });
    if (!webhook?.active) return undefined;
    const { updatedAt, [source.cursor]: seen } = webhook;
    const query = { where: { id: { gt: seen } }, ...batchQuery };
    const rows =
      source.key === 'changeId'
        ? await database.templateChange.findMany(query)
        : await database.hubEvent.findMany(query);
    const last = rows.at(-1);
    if (!last) return undefined;
    const { count } = await database.webhook.updateMany({
      where: { id: webhookId, active: true, [source.cursor]: seen },
      // Preserve `updatedAt`, because the webhook's settings did not change.
      data: { [source.cursor]: last.id, updatedAt },
    });
    if (count === 0) return undefined;
    const createdAt = new Date(clock.now());
    const matches = rows.filter((row) => matchesFilter(webhook, source.list, row));
    await database.webhookDelivery.createMany({
      data: matches.map(({ id }) => ({ webhookId, createdAt, changeId: 0, eventId: 0, [source.key]: id })),
    });
    return last.id;
  });
}

interface WebhookFilter {
  /** The comma-separated change kinds to deliver. If this and `events` are empty, all kinds are delivered. */
  readonly kinds: string;
  readonly events: string;
  readonly clusterId: string | null;
}

/** Serializes change or event kinds as a sorted, comma-separated list without duplicates. */
export function serializeKinds(kinds: readonly (ChangeKind | HubEventKind)[]): string {
  return [...new Set(kinds)].sort().join(',');
}

interface FilterSubject {
  readonly kind: ChangeKind | HubEventKind;
  readonly clusterId: string | null;
}

/** Checks whether a webhook subscribes to a template change (in its `kinds`) or to an event (in its `events`). */
export function matchesFilter(
  webhook: WebhookFilter,
  list: 'kinds' | 'events',
  { kind, clusterId }: FilterSubject,
): boolean {
  if (webhook.clusterId !== null && webhook.clusterId !== clusterId) return false;
  return (webhook.kinds === '' && webhook.events === '') || webhook[list].split(',').includes(kind);
}

/**
 * The tables whose rows are delivered in ID order. Changes come first so that they precede RUN_FINISHED. Each entry
 * names the webhook's columns for the last processed ID and for the filter, and the delivery's foreign key.
 */
const deliverySources = [
  { cursor: 'cursor', list: 'kinds', key: 'changeId' },
  { cursor: 'eventCursor', list: 'events', key: 'eventId' },
] as const;

const batchSize = 500;
const select = { id: true, clusterId: true, kind: true } as const;
const batchQuery = { select, orderBy: { id: 'asc' }, take: batchSize } as const;

/**
 * Locks the change and event tables, waiting for concurrent writers to commit. Must be the first call in a
 * transaction. PostgreSQL assigns IDs before commit, so a cursor could otherwise skip a row. The lock also
 * serializes callers. SQLite has a single writer and needs no lock.
 */
export async function lockEventTables(database: Database, provider: Store['provider']): Promise<void> {
  if (provider === 'postgresql')
    await database.$executeRawUnsafe('LOCK TABLE template_changes, hub_events IN SHARE ROW EXCLUSIVE MODE');
}

/** Returns the ID of the latest template change, or 0 if none exists. */
export async function readLatestChangeId({
  templateChange,
}: Pick<Database, 'templateChange'>): Promise<number> {
  return (await templateChange.aggregate({ _max: { id: true } }))._max.id ?? 0;
}

/** Returns the IDs of the latest change and event. A webhook that starts at these IDs skips the history. */
export async function readLatestCursors(
  database: Pick<Database, 'templateChange' | 'hubEvent'>,
): Promise<{ readonly cursor: number; readonly eventCursor: number }> {
  const event = await database.hubEvent.aggregate({ _max: { id: true } });
  return { cursor: await readLatestChangeId(database), eventCursor: event._max.id ?? 0 };
}
