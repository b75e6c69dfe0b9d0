import { expect, test } from 'vitest';
import { WebhookError } from '../../src/webhooks/errors.ts';
import {
  changeDestination,
  displayWebhookUrl,
  findFormatIssue,
  parseWebhookInput,
  createWebhookSchema,
} from '../../src/webhooks/input.ts';

const secret = '0123456789abcdef';

function getValidationError(input: { url: string; secret: string }): {
  field: readonly string[];
  message: string;
} {
  try {
    parseWebhookInput(createWebhookSchema, input);
  } catch (error) {
    if (error instanceof WebhookError && error.code === 'INVALID_INPUT') return error;
    throw error;
  }
  throw new Error('Expected the input to be rejected');
}

test.each([
  ['example.org/hook', 'absolute URL'],
  ['', 'absolute URL'],
  ['ftp://example.org/hook', 'http'],
  ['file:///etc/passwd', 'http'],
  ['javascript:alert(1)', 'http'],
  ['https://user:word@example.org/', 'user name or password'],
  ['https://example.org/#part', 'fragment'],
  ['https://example.org/a\r\nx: y', 'control characters'],
  ['https://example.org/\u0007', 'control characters'],
  ['https://exa\u009bmple.org/', 'control characters'],
  ['https://example.org/\u202e', 'control characters'],
  [' https://example.org/', 'whitespace'],
  [`https://example.org/${'a'.repeat(2000)}`, '2000'],
])('webhook validation rejects the invalid URL %s', (url, reason) => {
  const error = getValidationError({ url, secret });
  expect(error.field).toEqual(['url']);
  expect(error.message).toContain(reason);
});

test.each(['https://example.org/hook?key=1', 'http://10.0.0.5:8080/', 'http://[::1]:80/hook'])(
  'webhook validation accepts the URL %s',
  (url) => expect(parseWebhookInput(createWebhookSchema, { url, secret }).url).toBe(url),
);

test.each(['', 'short', '0123456789abcde', 'x'.repeat(201)])(
  'webhook validation rejects the secret "%s" because of its length',
  (bad) => {
    const error = getValidationError({ url: 'https://example.org', secret: bad });
    expect(error.field).toEqual(['secret']);
    if (bad) expect(error.message).not.toContain(bad);
  },
);

test.each([
  ['https://hooks.slack.com/services/key', 'SLACK'],
  ['https://discord.com/api/webhooks/1/key', 'DISCORD'],
  ['https://ptb.discordapp.com/api/webhooks/1/key/slack', 'SLACK'],
  ['https://ntfy.sh/key', 'NTFY'],
  ['https://example.org/gotify/message?token=key', 'GOTIFY'],
  ['https://notdiscord.com/hook?token=key', 'JSON'],
] as const)('%s selects the format %s, and is masked in any format', (url, format) => {
  expect(changeDestination({ url: 'https://example.org', format: 'JSON' }, { url })).toEqual({ url, format });
  expect(displayWebhookUrl({ url, format: 'JSON' })).not.toContain('key');
  expect(findFormatIssue({ url, format })).toBeUndefined();
  expect(findFormatIssue({ url, format: format === 'JSON' ? 'GOTIFY' : 'JSON' })).toBeDefined();
});

test('an update neither reveals nor loses the masked part of a URL', () => {
  const webhook = { url: 'https://example.org/key', format: 'SLACK' } as const;
  expect(() => changeDestination(webhook, { format: 'JSON' })).toThrow(WebhookError);
  expect(() => changeDestination(webhook, { url: 'https://example.com/***' })).toThrow(WebhookError);
  expect(changeDestination(webhook, { ...webhook, format: 'JSON' }).format).toBe('JSON');
});
