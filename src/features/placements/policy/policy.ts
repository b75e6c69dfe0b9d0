import { z } from 'zod';
import { vmidRangeSchema, vmidSchema } from '../../../domain/vmid.ts';
import { defaultKeepPreviousDays } from '../../../inventory/previous-images.ts';
import { isRecurring, notRecurringMessage, parseCron } from '../../../lib/cron.ts';
import { maxLength } from '../../../lib/validation.ts';
import { replicaTagsSchema } from './replica-tags.ts';

const nonEmpty = z.string().trim().min(1, 'must not be empty').check(maxLength(200));
const glob = nonEmpty.describe('A name or pattern: * matches any characters and ? matches one character.');
const poolName = nonEmpty.regex(/^[\w.-]+(\/[\w.-]+){0,2}$/, 'must be a valid pool name');
const concurrency = z.int().min(1).max(64);
const dayTime = z.string().regex(/^(?:[01]\d|2[0-3]):[0-5]\d$/, 'must be a time of day such as 22:30');

/** Matches templates by name, tag, pool or VMID. An empty selector matches nothing. */
const templateSelectorSchema = z.strictObject({
  names: z.array(glob).default([]),
  tags: z.array(glob).default([]),
  pools: z.array(glob).default([]),
  vmids: z.array(vmidSchema).default([]),
});

const emptySelector = { names: [], tags: [], pools: [], vmids: [] };

/** A daily period in which no copy starts. Spans midnight if `from` is later than `to`. */
const quietHoursSchema = z.strictObject({
  from: dayTime,
  to: dayTime,
  /** Days on which the period starts, from 0 (Sunday) to 6. */
  days: z.array(z.int().min(0).max(6)).min(1).default([0, 1, 2, 3, 4, 5, 6]),
});

const timezone = nonEmpty.refine(isTimezone, 'must be a time zone such as Europe/Vienna or UTC');
const cron = nonEmpty.refine(
  (text) => parseCron(text) !== undefined,
  'must be a cron expression such as "0 2 * * *"',
);

/** A cluster's replication policy, as accepted by the API and under `replication` in the clusters file. */
export const replicationPolicySchema = z.strictObject({
  /** Whether replication is paused, so that no new copies start. */
  paused: z.boolean().default(false),
  /**
   * Which templates to replicate: all of them (ALL_NODES), those in `templates.include` (SELECTED), or only
   * those that a user requests (ON_DEMAND).
   */
  mode: z.enum(['ALL_NODES', 'SELECTED', 'ON_DEMAND']).default('ALL_NODES'),
  templates: z
    .strictObject({
      /** The templates to replicate. Defaults to all templates, or to none in SELECTED mode. */
      include: templateSelectorSchema.optional(),
      /** The templates to skip. Takes precedence over `include`. */
      exclude: templateSelectorSchema.default(emptySelector),
    })
    .default({ exclude: emptySelector }),
  nodes: z
    .strictObject({ include: z.array(glob).optional(), exclude: z.array(glob).default([]) })
    .default({ exclude: [] }),
  /**
   * The target storage for each node; the key `*` matches any node. By default, a storage with the same name
   * as the source storage is preferred.
   */
  storage: z.record(nonEmpty, nonEmpty).default({}),
  /** Resource pool for new replicas. Required if permission to create guests is limited to a pool. */
  pool: poolName.optional(),
  /** Replica name, with the placeholders `<name>`, `<node>` and `<vmid>` (the source's VMID). */
  namePattern: nonEmpty.default('<name>-replica'),
  /** Tags to maintain on replicas. By default, new replicas and link copies have no tags. */
  tags: replicaTagsSchema.optional(),
  /** VMID range for replicas. Defaults to 90000–99999. */
  vmidRange: vmidRangeSchema.optional(),
  /** Bandwidth limit per copy, in KiB/s. */
  bandwidthLimit: z.int('must be a whole number of KiB/s, such as 51200').positive().optional(),
  /** Limits on the number of concurrent copies. */
  limits: z
    .strictObject({
      perSource: concurrency.default(1),
      perTarget: concurrency.default(1),
      perStorage: concurrency.default(2),
      /**
       * Maximum number of concurrent copies in the cluster. Defaults to the result of
       * `getDefaultClusterLimit`.
       */
      perCluster: concurrency.optional(),
    })
    .default({ perSource: 1, perTarget: 1, perStorage: 2 }),
  /** Cron expression for automatic runs. If omitted, runs start at the server's configured interval. */
  schedule: cron.refine(isRecurring, notRecurringMessage).optional(),
  quietHours: z.array(quietHoursSchema).default([]),
  /** The time zone for `schedule` and `quietHours`. */
  timezone: timezone.default('UTC'),
  /** Whether to replicate or skip a template that a node can already reach on shared storage. */
  sharedStorage: z.enum(['replicate', 'skip']).default('replicate'),
  /** Whether to use or skip target storage that does not support linked clones, such as thick LVM. */
  fullCloneOnly: z.enum(['skip', 'replicate']).default('skip'),
  /** Whether replicas and class guests may be cloned from a replica instead of the original. */
  copyFrom: z.enum(['any', 'originals']).default('any'),
  /** The percentage of each storage's capacity that copies must leave free. */
  reservePercent: z.int().min(0).max(90).default(10),
  /**
   * The factor by which copies may exceed the free space of thin-provisioned storage. By default,
   * copies are accepted as long as their estimated data fits.
   */
  overcommit: z.number().min(1).max(1000).optional(),
  /**
   * How to handle originals that have the same name on different nodes. `separate` replicates each original;
   * `merge` treats them as copies of a single template.
   */
  sameName: z.enum(['separate', 'merge']).default('merge'),
  /** Whether to replace or keep a replica after its original changes. */
  outdated: z.enum(['replace', 'keep']).default('replace'),
  /** For how many days one replica of a replaced image stays, so that the rebuild can be undone. 0 keeps none. */
  keepPreviousDays: z.int().min(0).max(365).default(defaultKeepPreviousDays),
  /** Whether to keep or remove replicas whose source no longer exists. */
  orphans: z.enum(['keep', 'remove']).default('keep'),
});

/** Also accepts a schedule that never fires. Ignoring such a stored policy would lift all its other restrictions. */
export const storedPolicySchema = replicationPolicySchema.extend({ schedule: cron.optional() });

export type ReplicationPolicy = z.output<typeof replicationPolicySchema>;
/** A policy before defaults are applied. */
export type ReplicationPolicyInput = z.input<typeof replicationPolicySchema>;

export const defaultPolicy: ReplicationPolicy = replicationPolicySchema.parse({});

/** Returns the default of `limits.perCluster`, which lets half of the nodes copy to the other half. */
export function getDefaultClusterLimit(nodeCount: number): number {
  return Math.max(3, Math.ceil(nodeCount / 2));
}

function isTimezone(zone: string): boolean {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: zone }).resolvedOptions().timeZone !== '';
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** The origin of a policy. STORED policies are set through the API. */
export type PolicySource = 'DEFAULT' | 'CLUSTERS_FILE' | 'STORED';

/**
 * The policy in effect for a cluster. `policy.paused` does not reflect `template-hub replicate pause`, because that
 * command stores its pause with the cluster and not in the policy.
 */
export interface EffectivePolicy {
  clusterId: string;
  policy: ReplicationPolicy;
  source: PolicySource;
  /** When the policy was saved. Present only for STORED policies. */
  storedAt?: Date;
}
