import { z } from 'zod';
import { InvalidPolicyError, replicationPolicySchema } from '../replication/index.ts';

/** How the source's nodes get into the other cluster. It stands in the clusters file only, as every secret does. */
export interface LinkAccess {
  /** Ids of the two clusters. */
  readonly from: string;
  readonly to: string;
  /** An API token of the target; `reveal` gives `user@realm!tokenid=secret`. */
  readonly token: { reveal(): string };
  /** SHA-256 of the certificate that the source's nodes see. */
  readonly fingerprint?: string;
  /** Where the source's nodes reach nodes of the target. */
  readonly entries: readonly LinkEndpoint[];
}

/** How originals of one cluster are brought to another. */
export interface Link extends LinkAccess, Readonly<LinkRules> {
  /** When its rules were set through the API; undefined while those of the clusters file hold. */
  readonly storedAt?: Date;
}

/** A node of the target as the source's nodes reach it. */
export interface LinkEndpoint {
  readonly host: string;
  readonly port: number;
}

/** What a name of the source is at the target. */
export function mapName(map: Readonly<Record<string, string>>, name: string): string {
  return map[name] ?? map['*'] ?? name;
}

const name = z.string().trim().min(1, 'must not be empty');

/** One name for all, or a name for each; `*` stands for the others. */
const nameMap = z
  .union([name, z.record(name, name)], { error: 'must be a name, or a map such as {"local": "data"}' })
  .transform((written) => (typeof written === 'string' ? { '*': written } : written))
  .default({});

const { paused, templates, bandwidthLimit, schedule, quietHours, timezone, outdated } =
  replicationPolicySchema.shape;

/** What goes over a link, when and how: the form of the clusters file and of the API. What policies have too is theirs. */
export const linkRulesSchema = z.strictObject({
  paused,
  templates,
  /** Storage of the source → storage of the target; what is in neither keeps its name. */
  storage: nameMap,
  /** The same for bridges. */
  bridge: nameMap,
  bandwidthLimit,
  /** Copies at a time: while one is sent the next can be cloned. */
  atOnce: z.int().min(1).max(64).default(2),
  /** Cron expression: the first pass of the source after such a moment begins what there is to send. */
  schedule,
  /** Times of day at which no copy is begun. */
  quietHours,
  timezone,
  /** Copies of an older generation: sent anew, or left as they are. */
  outdated,
});

export type LinkRules = z.output<typeof linkRulesSchema>;

/** Written rules with their defaults filled in. @throws InvalidPolicyError with all faults at once */
export function parseLinkRules(written: unknown): LinkRules {
  const result = linkRulesSchema.safeParse(written);
  if (result.success) return result.data;
  throw new InvalidPolicyError(
    result.error.issues.map(({ path, message }) => ({ path: path.map(String), message })),
  );
}
