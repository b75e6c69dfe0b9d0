import { z } from 'zod';

const maxStringLength = 500;
const maxInputLength = 4000;

/** Includes `sshkeys`, because a rejected value may be a private key. */
const secretKeyPattern = /secret|password|token|passphrase|authorization|cloud.?config|sshkeys/i;
const recordSchema = z.record(z.string(), z.unknown());

/** Serializes an input as JSON for the audit log, redacting secrets and truncating long values. */
export function redactInput(input: unknown): string {
  const text = JSON.stringify(redact(input)) ?? 'null';
  return text.length <= maxInputLength ? text : JSON.stringify(`${text.slice(0, maxInputLength)}…`);
}

/** Hides URL credentials in a string and limits its length. */
export function redactText(text: string): string {
  return truncate(hideCredentials(text));
}

function redact(value: unknown): unknown {
  if (typeof value === 'string') return redactText(value);
  if (typeof value === 'bigint') return String(value);
  if (Array.isArray(value)) return value.map(redact);
  if (typeof value !== 'object' || value === null || value instanceof Date) return value;
  const entries = Object.entries(recordSchema.parse({ ...value }));
  return Object.fromEntries(entries.map(([key, inner]) => [key, redactProperty(key, inner)]));
}

function redactProperty(key: string, value: unknown): unknown {
  if (secretKeyPattern.test(key)) return '***';
  return /(url|mirror|checksums|signature)$/i.test(key) && typeof value === 'string'
    ? redactUrl(value)
    : redact(value);
}

/** Reduces a URL to its origin, because the path or query of a webhook URL often holds a secret. */
function redactUrl(text: string): string {
  // With an "@", the parser may mistake part of a malformed password for the host.
  const url = text.includes('@') ? null : URL.parse(text);
  return url && /^https?:$/.test(url.protocol) ? `${truncate(url.origin)}/***` : '***';
}

function truncate(text: string): string {
  return text.length <= maxStringLength ? text : `${text.slice(0, maxStringLength)}…`;
}

/**
 * Redacts a possible URL password: everything between the first colon and the last "@". Rejected input is
 * logged too, so the URL may be malformed and the password may contain any character.
 */
function hideCredentials(text: string): string {
  const colon = text.indexOf(':');
  const end = text.lastIndexOf('@');
  if (colon === -1 || end < colon) return text;
  const start = colon + (text.startsWith('://', colon) ? 3 : 1);
  return `${text.slice(0, start)}***${text.slice(end)}`;
}
