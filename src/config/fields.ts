import { z } from 'zod';

/** Milliseconds per unit, largest unit first. */
export const durationUnits: Record<string, number> = {
  d: 86_400_000,
  h: 3_600_000,
  m: 60_000,
  s: 1000,
  ms: 1,
};

/** Creates a schema that trims a string and treats a blank value as undefined. */
export function optionalString(): z.ZodType<string | undefined> {
  return z
    .string()
    .trim()
    .optional()
    .transform((text) => text || undefined);
}

/** Creates a schema for a value with a default. `parse` returns undefined if the text is not `expected`. */
function parsedField<Value>(
  fallback: Value,
  expected: string,
  parse: (text: string) => Value | undefined,
): z.ZodType<Value> {
  return optionalString().transform((text, context) => {
    if (text === undefined) return fallback;
    const value = parse(text);
    if (value !== undefined) return value;
    context.addIssue({ code: 'custom', message: `must be ${expected}, not "${text}"` });
    return z.NEVER;
  });
}

/** Creates a case-insensitive boolean schema that accepts true/false, yes/no, on/off and 1/0. */
export function booleanField(fallback: boolean): z.ZodType<boolean> {
  return parsedField(fallback, 'true or false', (text) => {
    if (/^(true|yes|on|1)$/i.test(text)) return true;
    return /^(false|no|off|0)$/i.test(text) ? false : undefined;
  });
}

/** Creates a schema for a comma- or space-separated list whose entries must satisfy `isValid`. */
export function listField(
  isValid: (entry: string) => boolean,
  description: string,
): z.ZodType<readonly string[]> {
  return optionalString().transform((text, context) => {
    const entries = text?.split(/[,\s]+/).filter((entry) => entry !== '') ?? [];
    const invalid = entries.find((entry) => !isValid(entry));
    if (invalid === undefined) return entries;
    context.addIssue({ code: 'custom', message: `each entry must be ${description}, not "${invalid}"` });
    return z.NEVER;
  });
}

/** Creates a schema for a TCP port. Port 0 means any free port. */
export function portField(fallback: number): z.ZodType<number> {
  return parsedField(fallback, 'a port from 0 to 65535', (text) =>
    /^\d{1,5}$/.test(text) && Number(text) <= 65_535 ? Number(text) : undefined,
  );
}

/** Creates a schema for an integer between `min` and 1,000,000. */
export function countField(fallback: number, min = 1): z.ZodType<number> {
  return parsedField(fallback, `a number from ${min} to 1000000`, (text) => {
    const count = /^\d{1,7}$/.test(text) ? Number(text) : -1;
    return count >= min && count <= 1_000_000 ? count : undefined;
  });
}

/**
 * Creates a schema that converts a duration such as `90s` or `1h30m` to milliseconds. A number without a unit
 * means seconds, and `off` means 0.
 */
export function durationField(fallback: number): z.ZodType<number> {
  return parsedField(fallback, 'a duration such as 90s, 5m, 1h30m, or off', parseDuration);
}

/** Converts a duration to milliseconds. Returns undefined if it is invalid. */
export function parseDuration(text: string): number | undefined {
  if (/^(off|never)$/i.test(text)) return 0;
  if (/^\d{1,9}$/.test(text)) return Number(text) * 1000;
  if (!/^(\d{1,9}(ms|s|m|h|d))+$/.test(text)) return undefined;
  let total = 0;
  for (const [, amount, unit] of text.matchAll(/(\d+)(ms|s|m|h|d)/g))
    total += Number(amount) * (durationUnits[unit ?? ''] ?? 0);
  return total;
}
