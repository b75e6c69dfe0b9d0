import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Prisma, Webhook, WebhookDelivery } from '../../../prisma/types.ts';
import type { Store } from '../../../src/store/store.ts';
import {
  createWebhookSender,
  type WebhookSender,
  type WebhookSenderOptions,
} from '../../../src/webhooks/sender.ts';
import { createWebhookService, type WebhookService } from '../../../src/webhooks/service.ts';
import { createTestDatabase, openTestStore } from '../../support/database.ts';
import { ManualClock } from '../../support/manual-clock.ts';
import { sendToLoopback } from './send-to-loopback.ts';

export const secret = 'webhook secret for tests';

/** Webhook test fixture with a database, a manual clock and senders. */
export interface Outbox {
  readonly store: Store;
  readonly clock: ManualClock;
  readonly service: WebhookService;
  /** Returns all log output. */
  log(): string;
  /** Starts a sender, which `close` stops. */
  startSender(options?: Partial<WebhookSenderOptions>): WebhookSender;
  /** Records template changes and returns their IDs. */
  addChanges(...changes: Partial<Prisma.TemplateChangeCreateManyInput>[]): Promise<number[]>;
  createWebhook(url: string): Promise<Webhook>;
  deliveries(): Promise<WebhookDelivery[]>;
  /** Advances the clock until the condition is true. */
  until(condition: () => boolean | Promise<boolean>): Promise<void>;
  close(): Promise<void>;
}

/** Opens the fixture on a temporary database, or on `url` to share a database with another server. */
export async function openOutbox(url?: string): Promise<Outbox> {
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-webhooks-'));
  const store = await openTestStore({
    url: url ?? (await createTestDatabase(join(folder, 'hub.db'))),
    secretKeys: ['a key of the tests'],
  });
  const clock = new ManualClock();
  const service = createWebhookService({ store, clock, send: sendToLoopback });
  const senders: WebhookSender[] = [];
  const lines: string[] = [];
  const write = (fields: object, message: string) => void lines.push(`${message} ${JSON.stringify(fields)}`);
  return {
    store,
    clock,
    service,
    log: () => lines.join('\n'),
    startSender: (options = {}) => {
      const logger = { debug: write, warn: write };
      const sender = createWebhookSender({
        store,
        clock,
        random: () => 0.5,
        logger,
        send: sendToLoopback,
        ...options,
      });
      senders.push(sender);
      sender.start();
      return sender;
    },
    addChanges: (...changes) => addChanges(store, clock, changes),
    createWebhook: (address) => service.create({ url: address, secret }),
    deliveries: () => store.prisma.webhookDelivery.findMany({ orderBy: { id: 'asc' } }),
    until: (condition) => passTime(clock, condition),
    close: async () => {
      await Promise.all(senders.map((sender) => sender.stop()));
      await store.close();
      rmSync(folder, { recursive: true });
    },
  };
}

async function addChanges(
  { prisma }: Store,
  clock: ManualClock,
  changes: readonly Partial<Prisma.TemplateChangeCreateManyInput>[],
): Promise<number[]> {
  const at = new Date(clock.now());
  const ids: number[] = [];
  for (const change of changes) {
    const defaults = {
      at,
      kind: 'DISCOVERED' as const,
      clusterId: 'lab',
      vmid: 100,
      name: 'debian',
      node: 'pve1',
    };
    const { id } = await prisma.templateChange.create({ data: { ...defaults, ...change } });
    ids.push(id);
  }
  return ids;
}

/**
 * Advances the clock in 250 ms steps until the condition is true, yielding to network I/O after each step.
 */
async function passTime(clock: ManualClock, condition: () => boolean | Promise<boolean>): Promise<void> {
  for (let round = 0; round < 100_000; round += 1) {
    if (await condition()) return;
    await clock.advance(250);
    await delay(1);
  }
  throw new Error('Timed out waiting for the condition');
}
