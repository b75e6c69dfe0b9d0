/**
 * Implements trust on first use: lineage claims found in a cluster's first scan are recorded (pinned) as
 * trusted, unless they are outside the cluster's trust rule or, without a rule, a limited account can change them. The
 * cluster's `trusted_copies` setting replaces this selection with the claims that an administrator accepted in
 * `template-hub init`.
 */
import { z } from 'zod';
import { isTrusted } from '../../domain/trust.ts';
import { createLimiter } from '../../lib/concurrency.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { listOnlineNodes, type ClusterObservation, type ObservedGuest } from '../observation.ts';
import { listRecordedVerdicts } from '../trust/facts.ts';
import { readTrustRows, type TrustSources } from '../trust/judgement.ts';
import type { PermissionReader } from '../trust/permissions.ts';
import { readClaim } from './claims.ts';
import { hashClaim, type LineageClaim } from './rules.ts';

const pinsSchema = z.record(z.string(), z.string());

/** The `hashClaim` value of each trusted guest, or `unreadPin`, keyed by VMID. */
export type Pins = z.output<typeof pinsSchema>;

/**
 * The placeholder hash for a guest that the first scan listed but could not read, such as a guest on an
 * offline node.
 */
export const unreadPin = 'unread';

export interface ProofContext {
  store: Store;
  client: ProxmoxClient;
  logger: { warn(fields: object, message: string): void };
  /** Without them, verdicts know no families and links, and every original counts as holding its name. */
  trustSources?: TrustSources;
  signal?: AbortSignal;
}

interface PinInput {
  observation: ClusterObservation;
  claims: readonly LineageClaim[];
  /**
   * Whether any marker in the cluster was signed with a known key. If so, unsigned lineage claims are not
   * trusted.
   */
  hasSignatures: boolean;
  readPermissions: PermissionReader;
}

/**
 * Returns the hashes of the lineage claims trusted on first use, or undefined before the cluster's first
 * scan.
 */
export async function readPins(
  { cluster }: Pick<Database, 'cluster'>,
  id: string,
): Promise<Pins | undefined> {
  const row = await cluster.findUnique({ where: { id }, select: { firstUse: true } });
  return row?.firstUse ? pinsSchema.parse(JSON.parse(row.firstUse)) : undefined;
}

/**
 * Records the hashes of lineage claims that are trusted on first use, and removes the entries of deleted
 * guests.
 */
export async function updatePins(context: ProofContext, input: PinInput): Promise<Pins> {
  const { store, logger } = context;
  const { clusterId: id, guests, guestsHidden, complete, trust } = input.observation;
  const stored = await readPins(store.prisma, id);
  if (guestsHidden) return stored ?? {};
  const eligible = input.hasSignatures ? [] : guests.filter((guest) => isTrusted(trust, guest));
  const before = stored ?? Object.fromEntries(eligible.map(({ vmid }) => [vmid, unreadPin]));
  const listed = new Set(guests.map(({ vmid }) => String(vmid)));
  const unread = guests.filter(({ vmid }) => before[vmid] === unreadPin);
  const found = await pinGuests(context, input, unread);
  // A guest that stays unread is checked only in the first scan, so that a node that is off costs no requests.
  const isCheckDue =
    trust === undefined && found.some(([, pin]) => stored === undefined || pin !== unreadPin);
  const pins = Object.fromEntries([
    ...Object.entries(before).filter(([vmid, pin]) => pin !== unreadPin && (listed.has(vmid) || !complete)),
    ...(isCheckDue ? await omitLimited(store, found, input) : found),
  ]);
  if (JSON.stringify(pins) === JSON.stringify(stored)) return pins;
  const vmids = guests
    .map(({ vmid }) => vmid)
    .filter((vmid) => before[vmid] === unreadPin && (pins[vmid] ?? unreadPin) !== unreadPin);
  if (!(await savePins(context, id, { stored, pins, vmids })))
    return (await readPins(store.prisma, id)) ?? {};
  if (vmids.length > 0)
    logger.warn(
      { clusterId: id, code: 'TRUSTED_ON_FIRST_USE' },
      `These guests were trusted on first use, based only on their unverified notes or legacy replica names: ${vmids.join(', ')}. Delete any of these guests that Template Hub or the legacy application did not create`,
    );
  return pins;
}

/**
 * Saves the trusted claim hashes and records the newly trusted `vmids` in the audit log. Returns false if a
 * concurrent scan saved its hashes first.
 */
function savePins(
  { store, client }: ProofContext,
  clusterId: string,
  { stored, pins, vmids }: { stored: Pins | undefined; pins: Pins; vmids: number[] },
): Promise<boolean> {
  return store.transaction(async ({ cluster, auditEvent }) => {
    const { count } = await cluster.updateMany({
      where: { id: clusterId, firstUse: stored ? JSON.stringify(stored) : null },
      data: { firstUse: JSON.stringify(pins) },
    });
    if (count === 0) return false;
    const entry = { at: new Date(client.clock.now()), input: JSON.stringify({ clusterId, vmids }) };
    if (vmids.length > 0)
      await auditEvent.create({
        data: {
          ...entry,
          actor: 'scan',
          action: 'trustOnFirstUse',
          target: `cluster ${clusterId}`,
          outcome: 'DONE',
        },
      });
    return true;
  });
}

/** Drops the pins of guests that a limited account can change. If that is unknown, the next scan checks again. */
async function omitLimited(
  store: Store,
  pins: readonly [string, string][],
  { observation, readPermissions }: PinInput,
): Promise<[string, string][]> {
  const { permissions } = await readPermissions();
  // Leaving a pool must not help a guest that is still waiting for this check.
  const verdicts = listRecordedVerdicts(await readTrustRows(store, observation.clusterId));
  const pools = new Map(
    observation.guests.map(({ vmid, pool }) => [String(vmid), pool ?? verdicts.get(vmid)?.pool]),
  );
  return pins.flatMap(([vmid, pin]): [string, string][] => {
    const finding = permissions({ vmid: Number(vmid), pool: pools.get(vmid) });
    if (typeof finding === 'string') return [[vmid, unreadPin]];
    return finding.length === 0 ? [[vmid, pin]] : [];
  });
}

const readConcurrency = 5;

async function pinGuests(
  context: ProofContext,
  { observation, claims }: PinInput,
  guests: readonly ObservedGuest[],
): Promise<[string, string][]> {
  const online = listOnlineNodes(observation);
  const claimsByVmid = new Map(claims.map((claim) => [claim.vmid, claim]));
  const limiter = createLimiter(readConcurrency);
  const pinGuest = async (guest: ObservedGuest) => {
    const claim = claimsByVmid.get(guest.vmid);
    if (claim) return toPin(claim);
    if (guest.template || !online.includes(guest.node)) return unreadPin;
    return guest.running ? undefined : limiter.run(() => pinStoppedGuest(context, guest), context.signal);
  };
  const pins = await Promise.all(guests.map(pinGuest));
  return guests.flatMap(({ vmid }, index): [string, string][] =>
    pins[index] ? [[String(vmid), pins[index]]] : [],
  );
}

/**
 * The locks under which Proxmox has not yet written a new guest's final configuration (`clone_vm` in qemu-server and
 * pve-container).
 */
const creationLocks: readonly unknown[] = ['clone', 'create', 'disk'];

/** Reads a stopped guest, which may be a copy that was in progress when the database was lost. */
async function pinStoppedGuest(
  { client, signal }: ProofContext,
  guest: ObservedGuest,
): Promise<string | undefined> {
  const config = await ignoreProxmoxError(getGuestConfig(client, guest, { signal }));
  if (config === undefined || creationLocks.includes(config.lock)) return unreadPin;
  return toPin(readClaim(client.clusterId, guest, config));
}

function toPin(claim: LineageClaim): string | undefined {
  const { marker, template, name } = claim;
  if (marker?.kind === 'teacher' || marker?.kind === 'student') return undefined;
  // Test the name instead of `claim.legacySource`. That field is set only if an original with a matching name is found,
  // and the name of an original on an offline node may be unknown.
  return marker || (template && name.includes('-replica-')) ? hashClaim(claim) : undefined;
}
