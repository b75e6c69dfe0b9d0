import { z } from 'zod';
import { ChangeKind, HubEventKind, WebhookFormat } from '../../prisma/types.ts';
import { expectedFieldsSchema } from '../domain/edits.ts';
import { detectWebhookFormat } from '../domain/webhook-format.ts';
import { maxLength, parseInput } from '../lib/validation.ts';
import { WebhookError } from './errors.ts';

const minSecretLength = 16;

const standardPrefix = 'whsec_';
/** Minimum key size required by the Standard Webhooks specification. */
const minKeyBytes = 24;

/** Decodes the signing key from a `whsec_<base64>` secret. Returns undefined for other formats. */
export function decodeStandardSecret(text: string): Buffer | undefined {
  const key = Buffer.from(text.slice(standardPrefix.length), 'base64');
  // Buffer ignores invalid characters, so compare with the re-encoded key.
  return text === standardPrefix + key.toString('base64') ? key : undefined;
}

const url = z
  .string()
  .check(maxLength(2000))
  .superRefine((text, context) => {
    const issue = findUrlIssue(text);
    if (issue !== undefined) context.addIssue({ code: 'custom', message: issue });
  });
const secret = z
  .string()
  .min(
    minSecretLength,
    `must be at least ${minSecretLength} characters long; 32 random characters are recommended`,
  )
  .check(maxLength(200))
  .refine(
    (text) => !text.startsWith(standardPrefix) || (decodeStandardSecret(text)?.length ?? 0) >= minKeyBytes,
    `must contain at least ${minKeyBytes} base64-encoded bytes after "${standardPrefix}"`,
  );
const format = z.enum(WebhookFormat);
const kinds = z.array(z.enum(ChangeKind)).max(100);
const events = z.array(z.enum(HubEventKind)).max(100);
const clusterId = z.string().min(1).max(200);

export const createWebhookSchema = z.strictObject({
  url,
  secret,
  format: format.optional(),
  /** Change kinds to deliver. If `kinds` and `events` are both empty, everything is delivered. */
  kinds: kinds.default([]),
  events: events.default([]),
  /** Restricts deliveries to one cluster. Null means all clusters. */
  clusterId: clusterId.nullable().default(null),
});

/** Schema for a webhook update. Omitted fields are left unchanged. */
export const updateWebhookSchema = z
  .strictObject({ url, secret, format, kinds, events, clusterId: clusterId.nullable(), active: z.boolean() })
  .partial()
  .extend({ expected: expectedFieldsSchema });

export type CreateWebhookInput = z.input<typeof createWebhookSchema>;
export type UpdateWebhookInput = z.input<typeof updateWebhookSchema>;

/** Validates webhook input. Throws `INVALID_INPUT` with a message that omits the rejected value. */
export function parseWebhookInput<Schema extends z.ZodType>(
  schema: Schema,
  input: z.input<Schema>,
): z.output<Schema> {
  return parseInput(schema, input, ({ message, field }) => new WebhookError('INVALID_INPUT', message, field));
}

interface Destination {
  readonly url: string;
  readonly format: WebhookFormat;
}

/** Returns a webhook's URL without what may be a credential: any query, and the path of a notification URL. */
export function displayWebhookUrl(webhook: Destination): string {
  const isNotification = webhook.format !== 'JSON' || detectWebhookFormat(webhook.url) !== undefined;
  return isNotification ? `${new URL(webhook.url).origin}/***` : webhook.url.replace(/\?.+/, '?***');
}

/**
 * Returns the URL and format after an update.
 *
 * @throws {WebhookError} `INVALID_INPUT` if the update would lose or reveal the masked part of the URL.
 */
export function changeDestination(current: Destination, changes: Partial<Destination>): Destination {
  const shown = displayWebhookUrl(current);
  // A client that submits the masked URL that it has read does not intend to change the URL.
  const entered = changes.url === shown ? undefined : changes.url;
  const next = {
    url: entered ?? current.url,
    format: changes.format ?? detectWebhookFormat(entered ?? '') ?? current.format,
  };
  const isRevealed = next.format === 'JSON' && displayWebhookUrl(next) !== shown;
  if (entered === undefined ? !isRevealed : !entered.endsWith('***')) return next;
  const message = 'Part of the URL is hidden. To make this change, enter the complete URL.';
  throw new WebhookError('INVALID_INPUT', message, ['url']);
}

/** Returns why the receiver will not understand a webhook's messages, if its URL shows that. */
export function findFormatIssue(webhook: Destination): string | undefined {
  const expected = detectWebhookFormat(webhook.url);
  if (expected === webhook.format) return undefined;
  if (expected) return `This URL expects the format ${expected.toLowerCase()}. Change the format.`;
  return webhook.format === 'GOTIFY' ? 'A Gotify URL must end with /message?token=<token>.' : undefined;
}

function findUrlIssue(text: string): string | undefined {
  if (/[\p{C}\p{Z}]/u.test(text)) return 'must not contain whitespace or control characters';
  const address = URL.parse(text);
  if (address === null) return 'must be an absolute URL, for example https://example.org/hook';
  if (address.protocol !== 'https:' && address.protocol !== 'http:')
    return 'must begin with https:// or http://';
  if (address.username !== '' || address.password !== '') {
    return 'must not contain a user name or password, because webhook URLs are displayed to users; authenticate deliveries by their signature instead';
  }
  if (address.hash !== '') return 'must not contain a fragment (#…), because fragments are never sent';
  return undefined;
}
