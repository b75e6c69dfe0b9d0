/**
 * The top level of the clusters file and a cluster's entry may have unknown keys, as the legacy portal's files do.
 * A key that was meant as a setting is an error, however: without its policy, a cluster copies everything.
 */
import { z } from 'zod';
import { didYouMean } from '../lib/suggestions.ts';
import { clusterEntryKeys } from './cluster-entry.ts';
import { redactKey, type IssueContext } from './validation.ts';

const places = { file: 'at the top level', cluster: "in a cluster's entry", policy: 'under "replication"' };

type Level = keyof typeof places;

interface KeyContext extends IssueContext {
  readonly warnings: string[];
  /** The schema of the policy. */
  readonly replication?: z.ZodType;
}

/** Adds an issue for each key that is misspelled or misplaced, and a warning for any other unknown key. */
export function reportUnknownKeys(
  input: Readonly<Record<string, unknown>>,
  level: Exclude<Level, 'policy'>,
  { where, issues, warnings, replication }: KeyContext,
): void {
  const known = {
    file: ['clusters', 'families', 'links', '$schema'],
    cluster: clusterEntryKeys,
    policy: replication instanceof z.ZodObject ? Object.keys(replication.shape) : [],
  };
  for (const [key, value] of Object.entries(input)) {
    if (known[level].includes(key)) continue;
    const message = findMistake({ key, value, level }, known);
    if (message) issues.push({ where: where(redactKey(key)), message });
    else warnings.push(`${where({ hidden: key })} is not recognized and was ignored`);
  }
}

/** Says what was meant by an unknown key, or returns undefined if it resembles no setting. */
function findMistake(
  { key, value, level }: { key: string; value: unknown; level: Level },
  known: Readonly<Record<Level, readonly string[]>>,
): string | undefined {
  const home = (['file', 'cluster', 'policy'] as const).find((other) => known[other].includes(key));
  if (home) return `belongs ${places[home]}`;
  const suggestion = didYouMean(key, known[level]);
  if (suggestion) return `is not recognized${suggestion}`;
  const isPolicy = Object.keys(value ?? {}).some((inner) => known.policy.includes(inner));
  return isPolicy ? `is not recognized; a policy belongs ${places.policy} ${places.cluster}` : undefined;
}
