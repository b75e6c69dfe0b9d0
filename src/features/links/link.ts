import { z } from 'zod';
import { mapName } from '../../domain/name-map.ts';
import type { NodeEndpoint } from '../../lib/endpoint.ts';
import { maxLength } from '../../lib/validation.ts';
import type { NetworkDevice } from '../../proxmox/guests/host-requirements.ts';
import { replicationPolicySchema } from '../placements/index.ts';

/** Connection settings for a link's target. */
export interface LinkAccess {
  /** The ID of the source cluster. */
  readonly from: string;
  readonly to: string;
  /** API token for the target cluster. `reveal` returns `user@realm!tokenid=secret`. */
  readonly token: { reveal(): string };
  /** SHA-256 fingerprints, in any order. The certificate of each endpoint must match one of them. */
  readonly fingerprint?: string | readonly string[];
  readonly endpoints: readonly NodeEndpoint[];
}

/** A connection that replicates original templates from one cluster to another. */
export type Link = LinkAccess & Readonly<z.output<typeof linkRulesSchema>>;

const name = z.string().trim().min(1, 'must not be empty').check(maxLength(200));

/** Validates a name mapping: either a single target name, or a map with `*` as the fallback key. */
const nameMap = z
  .union([name, z.record(name, name)], { error: 'must be a name, or a map such as {"local": "data"}' })
  .transform((input) => (typeof input === 'string' ? { '*': input } : input))
  .default({});

const { paused, templates, bandwidthLimit, schedule, quietHours, timezone, outdated } =
  replicationPolicySchema.shape;

/** Validates the rules of a link in the clusters file. */
export const linkRulesSchema = z.strictObject({
  paused,
  templates,
  /** Maps source storage names to target storage names. An unlisted storage maps to the same name. */
  storage: nameMap,
  /** Maps source bridge names to target bridge names. An unlisted bridge maps to the same name. */
  bridge: nameMap,
  bandwidthLimit,
  /** Maximum number of concurrent transfers. The default of 2 lets cloning and migration overlap. */
  concurrency: z.int().min(1).max(64).default(2),
  /** Cron expression. Transfers start in the source cluster's first run after each scheduled time. */
  schedule,
  /** Times of day during which no transfer starts. */
  quietHours,
  timezone,
  /** What to do with a copy whose original has changed: replace it or keep it. */
  outdated,
});

/** Returns the network devices with the bridges that they use in the link's target cluster. */
export function mapNetworkDevices(
  { bridge }: Pick<Link, 'bridge'>,
  devices: readonly NetworkDevice[],
): NetworkDevice[] {
  return devices.map((device) => ({ ...device, bridge: mapName(bridge, device.bridge) }));
}
