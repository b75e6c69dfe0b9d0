import type { ChangeRow } from '../live/fragments.ts';
import { compareNames, pluralize } from './format.ts';

/** What happened to the template, and the preposition that introduces its nodes if they matter. */
const phrases: Readonly<Record<ChangeRow['kind'], readonly [event: string, preposition?: string]>> = {
  DISCOVERED: ['is new', 'on'],
  UNTRACKED_FOUND: ['found as an untracked guest', 'on'],
  MOVED: ['moved', 'to'],
  ORPHANED: ['kept after its original was deleted'],
  OUTDATED: ['outdated', 'on'],
  MODIFIED: ['modified', 'on'],
  REVOKED: ['revoked'],
  UNREVOKED: ['no longer revoked'],
  REBUILT: ['rebuilt', 'on'],
  RECOVERED: ['recovered', 'on'],
  REGISTERED: ['registered for a class', 'on'],
  REMOVED: ['removed', 'from'],
  RENAMED: ['renamed', 'on'],
  REPLICATED: ['copied', 'to'],
  REAPPEARED: ['reappeared', 'on'],
  MISSING: ['deleted', 'from'],
};

/** Returns the words that follow a template's name in a list of changes, such as "copied to pve2, pve3". */
export function describeChange(
  { kind, fromNode }: Pick<ChangeRow, 'kind' | 'fromNode'>,
  nodes: readonly (string | null)[],
): string {
  const [event, preposition] = phrases[kind];
  const names = formatNodes(nodes);
  if (preposition === undefined || names === '') return event;
  const origin = fromNode === null ? '' : ` from ${fromNode}`;
  return `${event}${origin} ${preposition} ${names}`;
}

const maxListedNodes = 3;

/** Returns `pve2, pve3` or, as in the headline, a count such as `7 nodes` if the list would be long. */
export function formatNodes(nodes: readonly (string | null)[]): string {
  const names = [...new Set(nodes)].filter((node) => node !== null).sort(compareNames);
  return names.length > maxListedNodes ? pluralize(names.length, 'node') : names.join(', ');
}
