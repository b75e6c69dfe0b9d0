import { z, type ZodType } from 'zod';
import { compareStrings } from '../lib/compare.ts';

/** Schema for a number or a numeric string. Proxmox may serialize a number either way. */
export const number = z
  .union([z.number(), z.string().regex(/^\s*-?\d+(\.\d+)?([eE][-+]?\d+)?\s*$/)])
  .transform(Number)
  .pipe(z.number());

export const integer = number.pipe(z.int());

/** Parses 1, "1", true, "on" and "yes" as true, and 0, "", "0", false, "off" and "no" as false. */
export const flag = z
  .union([z.boolean(), z.number(), z.string()])
  .transform((value) => !['', '0', 'false', 'off', 'no'].includes(String(value).toLowerCase()));

/** Maximum string length. No real Proxmox name, description or log line is this long. */
const maxStringLength = 65_536;

/**
 * Parses a string and truncates it if it is too long. Also accepts a number, because Perl may serialize
 * numeric strings as numbers.
 */
export const text = z
  .union([z.string(), z.number()])
  .transform((value) => String(value).slice(0, maxStringLength));

/** Makes a schema optional and converts null to undefined. */
export function maybe<Value>(shape: ZodType<Value>) {
  return shape.nullish().transform((value) => value ?? undefined);
}

/** Parses an optional string, treating "" as undefined. For example, an empty `lock` means no lock. */
export const maybeNonEmpty = text.nullish().transform((value) => value || undefined);

/** Parses an optional Proxmox boolean, defaulting to false. */
export const maybeFlag = flag.nullish().transform((value) => value ?? false);

/** Parses an optional delimited string, such as a tag list, into an array of names. */
export const names = text.nullish().transform((value) => splitNames(value ?? ''));

/** Parses and sorts names that Proxmox lists in random order, such as a storage's content types. */
export const sortedNames = names.transform((list) => list.toSorted());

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

/** Creates a schema for a list that Proxmox returns in random order. The result is sorted by `getKey`. */
export function sortedListOf<Value>(row: ZodType<Value>, getKey: (row: Value) => string) {
  return listOf(row).transform((rows) => rows.toSorted((a, b) => compareStrings(getKey(a), getKey(b))));
}

/** Sorts an object's keys, which Proxmox returns in a different order on each request. */
export function sortKeys<Value>(record: Readonly<Record<string, Value>>): Record<string, Value> {
  return Object.fromEntries(Object.entries(record).sort(([a], [b]) => compareStrings(a, b)));
}

/** Schema that accepts any response data and discards it. */
export const nothing = z.unknown().transform(() => undefined);
