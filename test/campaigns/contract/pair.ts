import type { Json } from './json.ts';

/** Maps a replayed identifier to the recorded one. `key` is the property that contains it. */
export type ReadName = (key: string, value: string | number) => string | number;

/** Corresponding elements of the recorded and the replayed list. */
export interface Pair {
  /** Identifies the pair, such as `vmid=101`. */
  readonly label: string;
  readonly recorded: Json;
  readonly replayed: Json;
}

export interface Pairing {
  readonly pairs: readonly Pair[];
  readonly missing: readonly Json[];
  readonly extra: readonly Json[];
}

/** Properties that identify an element, most specific first. */
const KEYS = [
  'upid',
  'id',
  'vmid',
  'volid',
  'storage',
  'node',
  'poolid',
  'tokenid',
  'userid',
  'roleid',
  'name',
  'subdir',
  'lv',
];

/** Pairs the elements of two unordered lists by identifier or, if there is none, by shape. */
export function pairElements(
  recorded: readonly Json[],
  replayed: readonly Json[],
  readName?: ReadName,
): Pairing {
  const key = KEYS.find((candidate) => isKey(candidate, recorded) && isKey(candidate, replayed));
  if (key === undefined)
    return pairBy(sortNames(recorded), sortNames(replayed), { groupOf: getShape, label: () => 'element' });
  const label = (element: Json) => `${key}=${String(getName(element, key))}`;
  const groupOfReplayed = (element: Json) => labelRead(element, key, readName);
  const byName = pairBy(recorded, replayed, { groupOf: label, groupOfReplayed, label });
  if (key !== 'upid') return byName;
  // The UPIDs of tasks from unrecorded steps cannot be mapped. Pair those tasks by type, ID and user.
  const rest = pairBy(byName.missing, byName.extra, { groupOf: getTaskKey, label: getTaskKey });
  return { pairs: [...byName.pairs, ...rest.pairs], missing: rest.missing, extra: rest.extra };
}

/** Sorts a list of strings, so that equal strings are paired. */
function sortNames(list: readonly Json[]): readonly Json[] {
  return list.every((element) => typeof element === 'string') ? list.toSorted() : list;
}

interface Grouping {
  /** Only elements of the same group are paired. */
  readonly groupOf: (element: Json) => string;
  /** Overrides `groupOf` for the replayed list. */
  readonly groupOfReplayed?: (element: Json) => string;
  readonly label: (element: Json) => string;
}

function pairBy(recorded: readonly Json[], replayed: readonly Json[], grouping: Grouping): Pairing {
  const { groupOf, groupOfReplayed = groupOf, label } = grouping;
  const waiting = new Map<string, Json[]>();
  for (const element of replayed) {
    const group = groupOfReplayed(element);
    waiting.set(group, [...(waiting.get(group) ?? []), element]);
  }
  const pairs: Pair[] = [];
  const missing: Json[] = [];
  for (const element of recorded) {
    const partner = waiting.get(groupOf(element))?.shift();
    if (partner === undefined) missing.push(element);
    else pairs.push({ label: label(element), recorded: element, replayed: partner });
  }
  return { pairs, missing, extra: [...waiting.values()].flat() };
}

/** Returns whether every element has a unique value for the property. True for an empty list. */
function isKey(key: string, list: readonly Json[]): boolean {
  const names = list.map((element) => getName(element, key));
  return names.every((name) => name !== undefined) && new Set(names).size === names.length;
}

function getName(element: Json, key: string): string | number | undefined {
  if (element === null || typeof element !== 'object' || Array.isArray(element)) return undefined;
  const value = element[key];
  return typeof value === 'string' || typeof value === 'number' ? value : undefined;
}

function labelRead(element: Json, key: string, readName: ReadName | undefined): string {
  const name = getName(element, key);
  return `${key}=${String(name === undefined || readName === undefined ? name : readName(key, name))}`;
}

function getTaskKey(element: Json): string {
  return ['type', 'id', 'user'].map((key) => `${key}=${String(getName(element, key))}`).join(' ');
}

/** Serializes the keys and JSON types of a value, so that equal shapes give equal strings. */
function getShape(value: Json): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return `[${[...new Set(value.map(getShape))].sort().join('|')}]`;
  if (typeof value !== 'object') return typeof value;
  const keys = Object.keys(value).sort();
  return `{${keys.map((key) => `${key}:${getShape(value[key] ?? null)}`).join(',')}}`;
}

/** Serializes and truncates a value for a diff. */
export function describeElement(value: Json): string {
  const text = JSON.stringify(value);
  return text.length > 160 ? `${text.slice(0, 157)}…` : text;
}
