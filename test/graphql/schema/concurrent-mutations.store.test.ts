import { expect, it, onTestFinished } from 'vitest';
import { createFamilyService } from '../../../src/features/families/service.ts';
import { createAddressRule } from '../../../src/lib/address-rule.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { createWebhookService } from '../../../src/webhooks/service.ts';
import { createWebhookTransport } from '../../../src/webhooks/transport.ts';
import { startHub } from '../../server/start-hub.ts';

const rounds = 15;

/** Fails inside a transaction, which is rolled back. */
const failing = `mutation {
  promoteVersion(input: { family: "unknown", version: "1", channel: "stable" }) { userErrors { code } }
}`;

/** Writes outside any transaction. */
const succeeding = `mutation ($first: ID!, $second: ID!) {
  first: deleteWebhook(input: { id: $first }) { deletedId }
  second: deleteWebhook(input: { id: $second }) { deletedId }
}`;

it('a successful mutation and its audit entry are not lost when a concurrent mutation rolls back', async () => {
  const logger = createLogger({ level: 'fatal', format: 'json' });
  const tools = {
    clock: systemClock,
    random: () => 0,
    logger,
    send: createWebhookTransport(createAddressRule([])),
  };
  const hub = await startHub({
    empty: true,
    createServices: (store) => ({
      families: createFamilyService({ ...tools, store }),
      webhooks: createWebhookService({ ...tools, store }),
    }),
  });
  onTestFinished(() => hub.close());
  const { webhook, auditEvent } = hub.store.prisma;
  const createWebhook = async () => {
    const { id } = await webhook.create({ data: { url: 'http://127.0.0.1/', secret: 'unused' } });
    return btoa(`Webhook:${id}`);
  };

  const rejected = { data: { promoteVersion: { userErrors: [{ code: 'FAMILY_NOT_FOUND' }] } } };
  for (let round = 0; round < rounds; round += 1) {
    const [first, second] = [await createWebhook(), await createWebhook()];
    const requests = [hub.query(failing), hub.query(failing), hub.query(succeeding, { first, second })];
    const acknowledged = { data: { first: { deletedId: first }, second: { deletedId: second } } };
    expect(await Promise.all(requests)).toEqual([rejected, rejected, acknowledged]);
  }

  expect(await webhook.count()).toBe(0);
  expect(await auditEvent.count({ where: { action: 'deleteWebhook', outcome: 'DONE' } })).toBe(2 * rounds);
  expect(await auditEvent.count({ where: { code: 'FAMILY_NOT_FOUND' } })).toBe(2 * rounds);
});
