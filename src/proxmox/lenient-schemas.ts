import { z, type ZodType } from 'zod';

/** Perl serializes a number as 101 or "101", depending on how the variable was last used. */
export const number = z
  .union([z.number(), z.string().regex(/^\s*-?\d+(\.\d+)?([eE][-+]?\d+)?\s*$/)])
  .transform(Number)
  .pipe(z.number());

export const integer = number.pipe(z.int());

/** 1, "1", true, "on", "yes" are true; 0, "", "0", false, "off", "no" are false. */
export const flag = z
  .union([z.boolean(), z.number(), z.string()])
  .transform((value) => !['', '0', 'false', 'off', 'no'].includes(String(value).toLowerCase()));

/** Longer than any real Proxmox name, description or log line. */
const maxStringLength = 65_536;

/** Accepts numbers too, because Perl may serialize numeric strings as numbers. Truncates overlong strings. */
export const text = z
  .union([z.string(), z.number()])
  .transform((value) => String(value).slice(0, maxStringLength));

/** Makes a schema optional and converts null to undefined. */
export function maybe<Value>(shape: ZodType<Value>) {
  return shape.nullish().transform((value) => value ?? undefined);
}

/** An optional string that treats empty as absent. For example, an empty `lock` means unlocked. */
export const maybeNonEmpty = text.nullish().transform((value) => value || undefined);

/** A flag that defaults to false. */
export const maybeFlag = flag.nullish().transform((value) => value ?? false);

/** A delimited list of names that defaults to empty. */
export const names = text.nullish().transform((value) => splitNames(value ?? ''));

/** Splits a Proxmox list, such as tags, at semicolons, commas and whitespace. */
export function splitNames(value: string): string[] {
  return value.split(/[;,\s]+/).filter((name) => name !== '');
}

/** Creates an array schema that treats null as empty. */
export function listOf<Value>(row: ZodType<Value>) {
  return z
    .array(row)
    .nullable()
    .transform((rows) => rows ?? []);
}

/** Discards the response data. */
export const nothing = z.unknown().transform(() => undefined);
