import type { Webhook } from '../../prisma/generated/sqlite/client.ts';
import type { ChangeKind, HubEventKind } from '../../prisma/generated/sqlite/enums.ts';
import type { Clock } from '../lib/clock.ts';
import type { Database } from '../store/database.ts';
import type { Store } from '../store/store.ts';

interface EnqueueContext {
  readonly store: Store;
  readonly clock: Clock;
}

/** Queues a delivery for all that an active webhook wants and that was not queued yet. Writes only if there is any. */
export async function enqueueDeliveries(tools: EnqueueContext): Promise<void> {
  const { prisma } = tools.store;
  const active = await prisma.webhook.findMany({
    where: { active: true },
    select: { id: true, cursor: true, eventCursor: true },
  });
  if (active.length === 0) return;
  const last = await readLatestCursors(prisma);
  for (const webhook of active) {
    for (const queue of deliverySources) {
      for (let seen = webhook[queue.cursor]; seen < last[queue.cursor];) {
        const next = await enqueueBatch(tools, webhook.id, queue);
        if (next === undefined) break;
        seen = next;
      }
    }
  }
}

/**
 * Queues what is next for one webhook and moves its cursor, in one transaction: each row is queued once, whoever does it.
 * Returns the new cursor, undefined when there is nothing to be done or another server does it.
 */
function enqueueBatch(
  { store, clock }: EnqueueContext,
  webhookId: number,
  queue: DeliverySource,
): Promise<number | undefined> {
  return store.transaction(async (database) => {
    await lockEventTables(database, store.provider);
    const webhook = await database.webhook.findUnique({ where: { id: webhookId } });
    if (!webhook?.active) return undefined;
    const rows = await queue.readNext(database, webhook);
    const last = rows.at(-1);
    if (!last) return undefined;
    const { updatedAt, [queue.cursor]: seen } = webhook;
    const { count } = await database.webhook.updateMany({
      where: { id: webhookId, active: true, [queue.cursor]: seen },
      // Nobody changed the webhook itself.
      data: { [queue.cursor]: last.id, updatedAt },
    });
    if (count === 0) return undefined;
    const createdAt = new Date(clock.now());
    const wanted = rows.filter((row) => row.wanted);
    await database.webhookDelivery.createMany({
      data: wanted.map(({ id }) => ({ webhookId, createdAt, ...queue.toDeliveryKeys(id) })),
    });
    return last.id;
  });
}

/** What decides whether a webhook is told of something. */
interface WebhookFilter {
  /** Of changes and of events, comma-separated as stored; all of both when both are empty. */
  readonly kinds: string;
  readonly events: string;
  readonly clusterId: string | null;
}

/** Kinds of changes, or of events, as they are stored: sorted, each once, comma-separated. */
export function serializeKinds(kinds: readonly (ChangeKind | HubEventKind)[]): string {
  return [...new Set(kinds)].sort().join(',');
}

/** Something that a webhook may be told of. */
interface FilterSubject<Kind> {
  readonly kind: Kind;
  readonly clusterId: string | null;
}

/** Whether a webhook wants to be told of a change to a template. */
export function matchesChange(
  webhook: WebhookFilter,
  { kind, clusterId }: FilterSubject<ChangeKind>,
): boolean {
  return matchesCluster(webhook, clusterId) && (matchesAllKinds(webhook) || isListed(webhook.kinds, kind));
}

/** Whether a webhook wants to be told of an event. */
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

/** Something that is waiting to be looked at: its number, and whether the webhook wants it. */
interface SourceRow {
  readonly id: number;
  readonly wanted: boolean;
}

/** A table that webhooks are told of, row after row by `id`. */
export interface DeliverySource {
  /** The column of a webhook that holds the last row it was queued. */
  readonly cursor: 'cursor' | 'eventCursor';
  /** The next rows after its cursor. */
  readNext(database: Database, webhook: Webhook): Promise<readonly SourceRow[]>;
  /** What a delivery holds of a row. */
  toDeliveryKeys(id: number): { readonly changeId: number; readonly eventId: number };
}

/** Rows that one transaction looks at. */
const batchSize = 500;

const select = { id: true, clusterId: true } as const;
const batchQuery = { orderBy: { id: 'asc' }, take: batchSize } as const;

/** Changes to templates. */
const changeSource: DeliverySource = {
  cursor: 'cursor',
  readNext: async (database, webhook) => {
    const where = { id: { gt: webhook.cursor } };
    const rows = await database.templateChange.findMany({
      where,
      ...batchQuery,
      select: { ...select, kind: true },
    });
    return rows.map((row) => ({ id: row.id, wanted: matchesChange(webhook, row) }));
  },
  toDeliveryKeys: (changeId) => ({ changeId, eventId: 0 }),
};

/** Events of clusters and runs. */
const eventSource: DeliverySource = {
  cursor: 'eventCursor',
  readNext: async (database, webhook) => {
    const where = { id: { gt: webhook.eventCursor } };
    const rows = await database.hubEvent.findMany({
      where,
      ...batchQuery,
      select: { ...select, kind: true },
    });
    return rows.map((row) => ({ id: row.id, wanted: matchesEvent(webhook, row) }));
  },
  toDeliveryKeys: (eventId) => ({ changeId: 0, eventId }),
};

/** What a run made is told before that the run is over. */
const deliverySources: readonly DeliverySource[] = [changeSource, eventSource];

/**
 * Part of a transaction, first of all: waits until changes and events that others are writing are committed. PostgreSQL gives
 * out ids before they commit; without this a cursor could pass one that shows up later. Such transactions also wait for each other. SQLite has one
 * writer anyway.
 */
export async function lockEventTables(database: Database, provider: Store['provider']): Promise<void> {
  if (provider === 'postgresql')
    await database.$executeRawUnsafe('LOCK TABLE template_changes, hub_events IN SHARE ROW EXCLUSIVE MODE');
}

/** Id of the newest change of a template; 0 where there is none. */
export async function readLatestChangeId({
  templateChange,
}: Pick<Database, 'templateChange'>): Promise<number> {
  return (await templateChange.aggregate({ _max: { id: true } }))._max.id ?? 0;
}

/** Where a webhook stands that is to be told of what happens from now on: at the newest change and the newest event. */
export async function readLatestCursors(
  database: Pick<Database, 'templateChange' | 'hubEvent'>,
): Promise<{ readonly cursor: number; readonly eventCursor: number }> {
  const event = await database.hubEvent.aggregate({ _max: { id: true } });
  return { cursor: await readLatestChangeId(database), eventCursor: event._max.id ?? 0 };
}
