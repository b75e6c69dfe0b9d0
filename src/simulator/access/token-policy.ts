/** The datacenter option `token-policy`. The rules follow pve-access-control's `assert_token_policy`. */
import type { Cluster } from '../engine/cluster.ts';
import { parseProperties } from '../engine/property-string.ts';
import type { Token } from './registry.ts';

export interface TokenPolicy {
  readonly requiresExpiry: boolean;
  readonly requiresSeparation: boolean;
  readonly forbidsExtension: boolean;
  /** The latest expiry that may be set now, in epoch seconds. */
  readonly latestExpiry: number;
  /** In seconds. */
  readonly maxLifetime: number;
  /** The expiry of a token that is created without one, or 0 for none. */
  readonly defaultExpiry: number;
}

export function readTokenPolicy(cluster: Cluster, node: string): TokenPolicy {
  const text = cluster.behaviourOn(node).hasTokenPolicy ? cluster.options.get('token-policy') : undefined;
  const properties = parseProperties(text ?? '', '');
  const isSet = (flag: string): boolean => properties.get(flag) === '1';
  const maxLifetime = Number(properties.get('max-lifetime') ?? Infinity);
  const latestExpiry = cluster.nowSeconds() + maxLifetime;
  const isLimited = Number.isFinite(maxLifetime);
  return {
    requiresExpiry: isSet('require-expiry') || isLimited,
    requiresSeparation: isSet('require-privilege-separation'),
    forbidsExtension: isSet('disallow-expiry-extension'),
    latestExpiry,
    maxLifetime,
    defaultExpiry: isLimited && isSet('default-to-max-lifetime') ? latestExpiry : 0,
  };
}

/** Returns why the policy refuses a token. Of an existing token (`before`), only the changed settings count. */
export function explainViolation(
  policy: TokenPolicy,
  { expire, privsep }: Token,
  before?: Token,
): string | undefined {
  const subject = 'the datacenter token policy';
  if (expire !== before?.expire) {
    if (policy.forbidsExtension && before?.expire && (expire === 0 || expire > before.expire))
      return `${subject} does not allow extending the expiration date of an existing token`;
    if (policy.requiresExpiry && expire === 0) return `${subject} requires an expiration date`;
    if (expire > policy.latestExpiry)
      return `the expiration date exceeds the maximum token lifetime of ${policy.maxLifetime} seconds set by ${subject}`;
  }
  const losesSeparation = !privsep && privsep !== before?.privsep;
  return policy.requiresSeparation && losesSeparation
    ? `${subject} requires privilege separation`
    : undefined;
}
