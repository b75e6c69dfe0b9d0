import * as fc from 'fast-check';
import { Webhook } from 'standardwebhooks';
import { expect, test } from 'vitest';
import { createWebhookSchema } from '../../src/webhooks/input.ts';
import { captureHeaders } from './support/capture-headers.ts';
import { isSigned } from './support/receiver.ts';

test.each([
  '0123456789abcdef0123456789abcdef',
  ' pässwörd with 🔑 ',
  'whsec_but not base64!',
  'whsec_AAAAAAAAAAB=',
])('the plain secret %j is used as a UTF-8 key to sign webhook requests', async (secret) => {
  const headers = await captureHeaders({ id: '1', event: 'TEST', body: '{}' }, secret, Date.now());
  const verifier = new Webhook(`whsec_${Buffer.from(secret).toString('base64')}`);
  expect(() => verifier.verify('{}', headers)).not.toThrow();
});

test.each([
  [`whsec_${'A'.repeat(32)}`, true],
  [`whsec_${'A'.repeat(28)}`, false],
  [`whsec_${'-'.repeat(32)}`, false],
])('a whsec_ webhook secret must contain a valid key (secret: %s, accepted: %s)', (secret, isValid) => {
  expect(createWebhookSchema.safeParse({ url: 'https://example.org/', secret }).success).toBe(isValid);
});

test('a webhook signature becomes invalid if the secret, the body or the delivery ID changes', async () => {
  const text = fc.string({ unit: 'grapheme', minLength: 1 });
  await fc.assert(
    fc.property(text, text, fc.integer({ min: 0, max: 4e12 }), async (body, secret, now) => {
      const headers = await captureHeaders({ id: '1', event: 'TEST', body }, secret, now);
      expect(isSigned({ headers, body }, secret)).toBe(true);
      expect(isSigned({ headers, body }, `${secret}?`)).toBe(false);
      expect(isSigned({ headers, body: `${body} ` }, secret)).toBe(false);
      expect(isSigned({ headers: { ...headers, 'webhook-id': '2' }, body }, secret)).toBe(false);
    }),
  );
});
