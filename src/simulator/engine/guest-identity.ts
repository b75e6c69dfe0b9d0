/** The `uid` and `rtime` in a guest's `meta` option. The rules follow pve-guest-common's `GuestIdentity.pm`. */
import type { Behaviour } from '../behaviour.ts';
import { parseProperties } from './property-string.ts';

export interface GuestIdentity {
  readonly uid: string;
  /** When the guest got its `uid` in this cluster, in epoch milliseconds. */
  readonly rtime: number;
}

/** The parts of a cluster that assign identities. */
interface Issuer {
  readonly clock: { now(): number };
  random(): number;
  behaviourOn(node: string): Behaviour;
}

const alphabet = 'abcdefghijklmnopqrstuvwxyz234567';
const uidLength = 20;

/** Spells a guest's or cluster's ID. `pick` returns an integer for each position. */
export function composeUid(pick: (position: number) => number): string {
  return Array.from({ length: uidLength }, (_, position) => alphabet[pick(position) % alphabet.length]).join(
    '',
  );
}

export function readIdentity(meta: string | undefined): GuestIdentity | undefined {
  const properties = parseProperties(meta ?? '', '');
  const uid = properties.get('uid');
  return uid === undefined ? undefined : { uid, rtime: Number(properties.get('rtime') ?? 0) };
}

/** Creates an identity that is registered now. */
export function createIdentity(
  issuer: Issuer,
  uid: string = composeUid(() => Math.floor(issuer.random() * alphabet.length)),
): GuestIdentity {
  return { uid, rtime: Math.floor(issuer.clock.now()) };
}

/** Replaces or removes the identity in a configuration, and keeps the other members of `meta`. */
export function setIdentity(config: Map<string, string>, identity: GuestIdentity | undefined): void {
  const others = (config.get('meta') ?? '').split(',').filter((part) => !/^(?:uid=|rtime=|$)/.test(part));
  const members = identity ? [...others, `rtime=${identity.rtime}`, `uid=${identity.uid}`] : others;
  if (members.length > 0) config.set('meta', members.join(','));
  else config.delete('meta');
}

/**
 * Completes a write of the configuration. The guest keeps the identity in `stored`, its previous `meta`, or gains one
 * unless it is being migrated. A node that is too old cannot parse a `meta` with an identity, and drops all of it.
 */
export function keepIdentity(
  issuer: Issuer,
  { config, node }: { readonly config: Map<string, string>; readonly node: string },
  stored: string | undefined,
): void {
  if (issuer.behaviourOn(node).keepsIdentity) {
    const isMigrating = config.get('lock') === 'migrate';
    setIdentity(config, readIdentity(stored) ?? (isMigrating ? undefined : createIdentity(issuer)));
  } else if (readIdentity(config.get('meta'))) config.delete('meta');
}
