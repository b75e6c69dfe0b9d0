import type { Webhook } from '../../prisma/generated/sqlite/client.ts';
import type { ChangeKind, HubEventKind } from '../../prisma/generated/sqlite/enums.ts';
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
  source: DeliverySource,
): Promise<number | undefined> {
  return store.transaction(async (database) => {
    await lockEventTables(database, store.provider);
    const webhook = await database.webhook.findUnique({ where: { id: webhookId } });
    if (!webhook?.active) return undefined;
    const rows = await source.readNext(database, webhook);
    const last = rows.at(-1);
    if (!last) return undefined;
    const { updatedAt, [source.cursor]: seen } = webhook;
    const { count } = await database.webhook.updateMany({
      where: { id: webhookId, active: true, [source.cursor]: seen },
      // Preserve `updatedAt`, because the webhook's settings did not change.
      data: { [source.cursor]: last.id, updatedAt },
    });
    if (count === 0) return undefined;
    const createdAt = new Date(clock.now());
    const matches = rows.filter((row) => row.matches);
    await database.webhookDelivery.createMany({
      data: matches.map(({ id }) => ({ webhookId, createdAt, ...source.toDeliveryKeys(id) })),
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

interface FilterSubject<Kind> {
  readonly kind: Kind;
  readonly clusterId: string | null;
}

/** Checks whether a webhook subscribes to a template change. */
export function matchesChange(
  webhook: WebhookFilter,
  { kind, clusterId }: FilterSubject<ChangeKind>,
): boolean {
  return matchesCluster(webhook, clusterId) && (matchesAllKinds(webhook) || isListed(webhook.kinds, kind));
}

/** Checks whether a webhook subscribes to an event. */
export function matchesEvent(
  webhook: WebhookFilter,
  { kind, clusterId }: FilterSubject<HubEventKind>,
): boolean {
  return matchesCluster(webhook, clusterId) && (matchesAllKinds(webhook) || isListed(webhook.events, kind));
}

function matchesAllKinds({ kinds, events }: WebhookFilter): boolean {
  return kinds === '' && events === '';
}

function matchesCluster(webhook: WebhookFilter, clusterId: string | null): boolean {
  return webhook.clusterId === null || webhook.clusterId === clusterId;
}

function isListed(list: string, kind: string): boolean {
  return list.split(',').includes(kind);
}

/** The ID of a template change or event, with a flag for whether the webhook subscribes to it. */
interface SourceRow {
  readonly id: number;
  readonly matches: boolean;
}

/** A table whose rows are delivered to webhooks in ID order. */
export interface DeliverySource {
  /** The column of the webhook table that stores the ID of the last change or event processed. */
  readonly cursor: 'cursor' | 'eventCursor';
  /** Reads the next batch of changes or events that have not been processed for the webhook. */
  readNext(database: Database, webhook: Webhook): Promise<readonly SourceRow[]>;
  /** Returns the foreign keys that link a delivery to the template change or event with the given ID. */
  toDeliveryKeys(id: number): { readonly changeId: number; readonly eventId: number };
}

const batchSize = 500;

const select = { id: true, clusterId: true, kind: true } as const;
const batchQuery = { select, orderBy: { id: 'asc' }, take: batchSize } as const;

const changeSource: DeliverySource = {
  cursor: 'cursor',
  readNext: async (database, webhook) => {
    const where = { id: { gt: webhook.cursor } };
    const rows = await database.templateChange.findMany({ where, ...batchQuery });
    return rows.map((row) => ({ id: row.id, matches: matchesChange(webhook, row) }));
  },
  toDeliveryKeys: (changeId) => ({ changeId, eventId: 0 }),
};

const eventSource: DeliverySource = {
  cursor: 'eventCursor',
  readNext: async (database, webhook) => {
    const where = { id: { gt: webhook.eventCursor } };
    const rows = await database.hubEvent.findMany({ where, ...batchQuery });
    return rows.map((row) => ({ id: row.id, matches: matchesEvent(webhook, row) }));
  },
  toDeliveryKeys: (eventId) => ({ changeId: 0, eventId }),
};

/** The tables that deliveries are queued from. Changes come first so that they precede RUN_FINISHED. */
const deliverySources: readonly DeliverySource[] = [changeSource, eventSource];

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
