import type { Store } from '../store/store.ts';

/** How long deliveries that are over are kept, milliseconds. */
const keptMs = 30 * 24 * 60 * 60 * 1000;

/** Deletes deliveries that were delivered or given up long ago, and events of that time. Returns how many deliveries. */
export async function pruneDeliveries({ prisma }: Store, now: number): Promise<number> {
  const before = { lt: new Date(now - keptMs) };
  const { count } = await prisma.webhookDelivery.deleteMany({
    where: { OR: [{ deliveredAt: before }, { failedAt: before }] },
  });
  // After a long downtime, old events may still be waiting to be queued or delivered.
  const queued = await prisma.webhook.aggregate({ where: { active: true }, _min: { eventCursor: true } });
  const pending = await prisma.webhookDelivery.aggregate({
    where: { deliveredAt: null, failedAt: null, eventId: { gt: 0 } },
    _min: { eventId: true },
  });
  const id = { lte: queued._min.eventCursor ?? undefined, lt: pending._min.eventId ?? undefined };
  await prisma.hubEvent.deleteMany({ where: { id, at: before } });
  return count;
}
