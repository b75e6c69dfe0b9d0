import { z } from 'zod';
import { ChangeKind, HubEventKind } from '../../prisma/generated/sqlite/enums.ts';
import { parseInput } from '../lib/validation.ts';
import { WebhookError } from './errors.ts';

/** The shortest secret that is taken, characters. */
const minSecretLength = 16;

const standardPrefix = 'whsec_';
/** Minimum key size of the Standard Webhooks specification. */
const minKeyBytes = 24;

/** Returns the key of a Standard Webhooks secret (`whsec_<base64>`), or undefined for any other string. */
export function decodeStandardSecret(text: string): Buffer | undefined {
  const key = Buffer.from(text.slice(standardPrefix.length), 'base64');
  // Buffer ignores invalid characters, so compare with the re-encoded key.
  return text === standardPrefix + key.toString('base64') ? key : undefined;
}

const url = z
  .string()
  .max(2000, 'must have 2000 characters at most')
  .superRefine((text, context) => {
    const fault = findUrlIssue(text);
    if (fault !== undefined) context.addIssue({ code: 'custom', message: fault });
  });
const secret = z
  .string()
  .min(minSecretLength, `must have ${minSecretLength} characters at least: take 32 random ones`)
  .max(200, 'must have 200 characters at most')
  .refine(
    (text) => !text.startsWith(standardPrefix) || (decodeStandardSecret(text)?.length ?? 0) >= minKeyBytes,
    `must contain at least ${minKeyBytes} base64-encoded bytes after "${standardPrefix}"`,
  );
const kinds = z.array(z.enum(ChangeKind)).max(100);
const events = z.array(z.enum(HubEventKind)).max(100);
const clusterId = z.string().min(1).max(200);

/** What a new webhook is to be like. */
export const createWebhookSchema = z.strictObject({
  url,
  secret,
  /** Kinds of changes and of events it wants; all of both when there are none of either. */
  kinds: kinds.default([]),
  events: events.default([]),
  /** Only changes of this cluster; all clusters when null. */
  clusterId: clusterId.nullable().default(null),
});

/** What of a webhook is to change; what is absent stays. */
export const updateWebhookSchema = z.strictObject({
  url: url.optional(),
  secret: secret.optional(),
  kinds: kinds.optional(),
  events: events.optional(),
  clusterId: clusterId.nullable().optional(),
  active: z.boolean().optional(),
});

export type CreateWebhookInput = z.input<typeof createWebhookSchema>;
export type UpdateWebhookInput = z.input<typeof updateWebhookSchema>;

/** @throws WebhookError INVALID_INPUT with the first fault and its field; values are not repeated. */
export function parseWebhookInput<Schema extends z.ZodType>(
  schema: Schema,
  input: z.input<Schema>,
): z.output<Schema> {
  return parseInput(schema, input, ({ message, field }) => new WebhookError('INVALID_INPUT', message, field));
}

function findUrlIssue(text: string): string | undefined {
  if (/[\p{C}\p{Z}]/u.test(text)) return 'must hold no blanks and no control characters';
  const address = URL.parse(text);
  if (address === null) return 'must be a whole URL, for example https://example.org/hook';
  if (address.protocol !== 'https:' && address.protocol !== 'http:')
    return 'must begin with https:// or http://';
  if (address.username !== '' || address.password !== '') {
    return 'must hold no user and password: URLs are shown, and deliveries are signed anyway';
  }
  if (address.hash !== '') return 'must have no fragment (#…): it is never sent';
  return undefined;
}
