/** Interprets the response of a receiver that has refused a message. */
import { z } from 'zod';
import type { WebhookFormat } from '../../prisma/types.ts';
import { isDiscordUrl } from '../domain/webhook-format.ts';
import { parseJson } from '../lib/json.ts';
import { toSingleLine } from '../telemetry/printable.ts';

/** The statuses that can mean that a receiver wants no more messages. See `isReceiverGone`. */
export const goneStatuses = [404, 410];

/** Any receiver unsubscribes with 410. Discord uses 404 for a deleted webhook, and may ban a sender that persists. */
export function isReceiverGone(
  { url, format }: { readonly url: string; readonly format: WebhookFormat },
  status: number | null,
): boolean {
  return status === 410 || (status === 404 && (format === 'DISCORD' || isDiscordUrl(url)));
}

/** Describes a response that is not a success. `webhook` has the decrypted secret. */
export function describeRefusal(
  { status, body = '' }: { readonly status: number; readonly body?: string },
  webhook: { readonly url: string; readonly secret: string },
): string {
  const summary = `The receiver returned HTTP ${status}`;
  if (status >= 300 && status < 400)
    return `${summary}. Redirects are not followed; change the webhook URL to the final URL.`;
  // A server error says nothing about the message, and its body can expose the receiver's internals.
  if (status >= 500) return `${summary}.`;
  const reason = shorten(hideSecrets(toSingleLine(readReason(body)), webhook));
  return reason === '' ? `${summary}.` : `${summary}: ${reason}`;
}

const optionalText = z.string().optional().catch(undefined);
const errorBodySchema = z.object({
  errorDescription: optionalText,
  message: optionalText,
  detail: optionalText,
  error: optionalText,
});

/** Returns the message of a JSON error, or a plain text. Pages and binary data give no reason. */
function readReason(body: string): string {
  const json = errorBodySchema.safeParse(parseJson(body)).data;
  if (json) return json.errorDescription ?? json.message ?? json.detail ?? json.error ?? '';
  return /^\s*[<[{]|\uFFFD/.test(body) ? '' : body;
}

/** Matches a path segment that looks like a token rather than a word that a reason may contain. */
const tokenLike = /\d|.{12}/;
const minSecretLength = 4;

/** A receiver can repeat the request in its error, and the path and query of a URL are often its credentials. */
function hideSecrets(text: string, { url, secret }: { url: string; secret: string }): string {
  const { pathname, search, searchParams, username, password } = new URL(url);
  const secrets = [
    secret,
    pathname,
    ...pathname.split('/').filter((segment) => tokenLike.test(segment)),
    ...search.split('&').map((parameter) => parameter.slice(parameter.indexOf('=') + 1)),
    ...searchParams.values(),
    username,
    password,
  ];
  return secrets
    .filter(({ length }) => length >= minSecretLength)
    .sort((a, b) => b.length - a.length)
    .reduce((rest, part) => rest.replaceAll(part, '***'), text);
}

const maxReasonLength = 200;

function shorten(text: string): string {
  return (text.length > maxReasonLength ? `${text.slice(0, maxReasonLength - 1)}…` : text).toWellFormed();
}
