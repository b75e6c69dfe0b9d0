import type { Difference } from './difference.ts';
import { toText, type Json } from './json.ts';
import { maskLog, maskText } from './masks.ts';
import { describeElement, pairElements, type ReadName } from './pair.ts';

export interface BodyOptions {
  /** Maps a replayed identifier, such as a UPID or the VMID of a race winner, to the recorded one. */
  readonly readName?: ReadName;
  /** Also compares values, except nondeterministic ones such as timestamps and usage figures. */
  readonly values?: boolean;
}

/** Keys that contain a status or error message. */
const TEXTS = new Set(['message', 'exitstatus', 'status', 't']);

/** Keys whose values differ from run to run, and are therefore never compared by value. */
const ARBITRARY = new Set(
  `avail cluster-id cpu ctime CSRFPreventionToken digest disk diskread diskwrite endtime freemem level loadavg maxdisk maxmem
  mem meta metadata_used net0 netin netout pid pstart repoid rtime saved smbios1 snaptime ssl_fingerprint starttime ticket total uid upid
  uptime used used_fraction value vmgenid`.split(/\s+/),
);

/** Compares the keys, types and messages of two JSON bodies. Ignores the order of arrays. */
export function compareBodies(recorded: Json, replayed: Json, options: BodyOptions = {}): Difference[] {
  return compareValues({ where: '', recorded, replayed, isText: false }, options);
}

interface ComparedValues {
  /** Path within the body. Empty at the root. */
  readonly where: string;
  readonly recorded: Json;
  readonly replayed: Json;
  /** Whether the value is a message whose wording must match. */
  readonly isText: boolean;
}

function compareValues(compared: ComparedValues, options: BodyOptions): Difference[] {
  const { recorded, replayed } = compared;
  const where = compared.where === '' ? 'body' : compared.where;
  if (getJsonType(recorded) !== getJsonType(replayed)) {
    return [{ kind: 'type', where, recorded: describeValue(recorded), replayed: describeValue(replayed) }];
  }
  if (Array.isArray(recorded) && Array.isArray(replayed))
    return compareLists(compared, recorded, replayed, options);
  if (isObject(recorded) && isObject(replayed)) return compareObjects(compared, recorded, replayed, options);
  if (compared.isText) return compareTexts(where, recorded, replayed);
  if (options.values === true && !isSameValue(lastKey(where), [recorded, replayed], options)) {
    return [{ kind: 'value', where, recorded: JSON.stringify(recorded), replayed: JSON.stringify(replayed) }];
  }
  return [];
}

/**
 * Compares values after translating generated identifiers. Comma-separated lists such as `images,iso` are
 * unordered.
 */
function isSameValue(
  key: string,
  [recorded, replayed]: readonly [Json, Json],
  options: BodyOptions,
): boolean {
  if (recorded === replayed || ARBITRARY.has(key)) return true;
  if (typeof replayed !== 'string' && typeof replayed !== 'number') return false;
  const name = options.readName?.(replayed.toString().startsWith('UPID:') ? 'upid' : key, replayed);
  return name === recorded || sortWords(recorded) === sortWords(replayed);
}

function sortWords(value: Json): string {
  return toText(value).split(',').sort().join(',');
}

function compareTexts(where: string, recorded: Json, replayed: Json): Difference[] {
  if (maskText(toText(recorded)) === maskText(toText(replayed))) return [];
  return [
    { kind: 'text', where, recorded: toText(recorded).trimEnd(), replayed: toText(replayed).trimEnd() },
  ];
}

type JsonObject = { [key: string]: Json };

function compareObjects(
  compared: ComparedValues,
  recorded: JsonObject,
  replayed: JsonObject,
  options: BodyOptions,
): Difference[] {
  const keys = [...new Set([...Object.keys(recorded), ...Object.keys(replayed)])].sort();
  const isInErrors = lastKey(compared.where) === 'errors';
  return keys.flatMap((key): Difference[] => {
    const where = compared.where === '' ? key : `${compared.where}.${key}`;
    const [expected, actual] = [recorded[key], replayed[key]];
    if (expected === undefined && actual === undefined) return [];
    if (actual === undefined) return [{ kind: 'missing', where, recorded: describeValue(expected ?? null) }];
    if (expected === undefined) return [{ kind: 'extra', where, replayed: describeValue(actual) }];
    return compareValues(
      { where, recorded: expected, replayed: actual, isText: isInErrors || TEXTS.has(key) },
      options,
    );
  });
}

function compareLists(
  compared: ComparedValues,
  recorded: Json[],
  replayed: Json[],
  options: BodyOptions,
): Difference[] {
  const { where } = compared;
  const [expected, actual] = [logLines(recorded), logLines(replayed)];
  if (expected !== undefined && actual !== undefined) return compareLogs(where, expected, actual);
  const pairing = pairElements(recorded, replayed, options.readName);
  return [
    ...pairing.pairs.flatMap((pair) =>
      compareValues({ ...pair, where: `${where}[${pair.label}]`, isText: false }, options),
    ),
    ...pairing.missing.map((element) => ({
      kind: 'missing' as const,
      where: `${where}[]`,
      recorded: describeElement(element),
    })),
    ...pairing.extra.map((element) => ({
      kind: 'extra' as const,
      where: `${where}[]`,
      replayed: describeElement(element),
    })),
  ];
}

/** Returns the lines of a task log, or undefined for any other list. */
function logLines(list: Json[]): string[] | undefined {
  const lines = list.map((element) => (isObject(element) && 'n' in element ? element['t'] : undefined));
  const texts = lines.filter((line) => typeof line === 'string');
  return list.length > 0 && texts.length === list.length ? texts : undefined;
}

function compareLogs(where: string, recorded: string[], replayed: string[]): Difference[] {
  const [expected, actual] = [maskLog(recorded), maskLog(replayed)];
  if (expected.join('\n') === actual.join('\n')) return [];
  return [
    { kind: 'text', where: `${where} log lines`, recorded: expected.join('\n'), replayed: actual.join('\n') },
  ];
}

function getJsonType(value: Json): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}

function isObject(value: Json | undefined): value is JsonObject {
  return value !== null && typeof value === 'object' && !Array.isArray(value);
}

function lastKey(where: string): string {
  return /[^.\]]*$/.exec(where)?.[0] ?? '';
}

function describeValue(value: Json): string {
  return `${getJsonType(value)} ${describeElement(value)}`;
}
