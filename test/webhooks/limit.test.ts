import { expect, onTestFinished, test } from 'vitest';
import { openOutbox } from './support/outbox.ts';

test('there can be at most 500 webhooks', async () => {
  const outbox = await openOutbox();
  onTestFinished(() => outbox.close());
  const url = 'http://127.0.0.1:9/';
  const { webhook } = outbox.store.prisma;
  await webhook.createMany({ data: Array.from({ length: 499 }, () => ({ url, secret: 'unused' })) });
  await outbox.createWebhook(url);
  await expect(outbox.createWebhook(url)).rejects.toMatchObject({ code: 'LIMIT_REACHED' });
  expect(await webhook.count()).toBe(500);
});
