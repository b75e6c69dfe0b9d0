/** Gives the originals of a scan their verdicts, and loads what `rules.ts` needs only when a verdict is due. */
import type { Store } from '../../store/store.ts';
import type { FamilyLookup } from '../lineage/successors.ts';
import type { ClusterObservation } from '../observation.ts';
import { readClusterAddress, whereInCluster } from '../template-rows.ts';
import {
  describeTrust,
  isAwaitingVerdict,
  listRecordedVerdicts,
  trustColumns,
  type StoredFacts,
  type TrustRow,
} from './facts.ts';
import type { Identity, TrustInput } from './input.ts';
import { listHolders, listPeers } from './peers.ts';
import type { PermissionReader } from './permissions.ts';
import { isSettled, judgeOriginals } from './rules.ts';
import type { Verdict } from './verdict.ts';

/** What the features contribute to the verdicts in one cluster. */
export interface TrustSources {
  /** The IDs of the tokens with which links reach the cluster. */
  readonly linkAccounts: readonly string[];
  loadFamilyLookup(): Promise<FamilyLookup>;
  /** See `TrustInput.yielding`. */
  readYieldingVmids(): Promise<ReadonlySet<number>>;
  /** See `TrustInput.newest`. */
  readNewestVmids(): Promise<ReadonlySet<number>>;
}

export interface JudgementContext extends Pick<StoredFacts, 'rows' | 'built'> {
  readonly readPermissions: PermissionReader;
  readonly sources?: TrustSources;
}

export async function readTrustRows({ prisma }: Store, id: string): Promise<TrustRow[]> {
  const host = (await readClusterAddress(prisma, id)) ?? '';
  return prisma.template.findMany({
    where: whereInCluster({ id, host }),
    select: trustColumns,
    orderBy: { id: 'asc' },
  });
}

/**
 * Sets `verdict` on the originals of a cluster that has no trust rule. Writes nothing.
 *
 * @param observation - Must contain only proven markers.
 */
export async function addVerdicts(
  observation: ClusterObservation,
  context: JudgementContext,
): Promise<ClusterObservation> {
  const { rows, built, sources } = context;
  const yielding = rows.some(isAwaitingVerdict) ? await sources?.readYieldingVmids() : undefined;
  const verdicts = await judge(describeTrust(observation, { rows, built, yielding }), context);
  const recorded = listRecordedVerdicts(rows);
  const templates = observation.templates.map((template) => ({
    ...template,
    verdict: (template.isRead ? verdicts : recorded).get(template.vmid),
  }));
  return { ...observation, templates };
}

/** Returns the verdict that a regular guest would get if it became a template now. */
export async function judgeNewcomer(
  observation: ClusterObservation,
  guest: Identity,
  context: JudgementContext,
): Promise<Verdict | undefined> {
  const claims = { isOwn: false, hasReplicas: false, isUnverified: false };
  const originals = [{ ...guest, ...claims, continuity: 'OTHER_GUEST' as const }];
  return (await judge({ ...describeTrust(observation, context), originals }, context)).get(guest.vmid);
}

/**
 * Returns whether every account that can change an original can change the template whose name it takes, whatever its
 * verdict or the trust rule. Returns undefined if the permissions are unreadable.
 */
export async function mayTakeName(
  observation: ClusterObservation,
  vmid: number,
  context: JudgementContext,
): Promise<boolean | undefined> {
  const input = await addRanks(describeTrust(observation, context), context.sources);
  const original = input.originals.find((other) => other.vmid === vmid);
  if (!original) return false;
  const isItself = (record: Identity) => record === original.record && original.continuity !== 'OTHER_GUEST';
  const others = { ...input, originals: [], records: input.records.filter((record) => !isItself(record)) };
  const holders = listHolders(original, { ...others, peers: listPeers(others) });
  const { permissions } = await context.readPermissions();
  // One scan may have found both.
  const namesakes = input.originals.filter((other) => other !== original && other.name === original.name);
  const findings = (holders.length > 0 ? holders : namesakes).map((holder) => permissions(original, holder));
  if (findings.some((finding) => typeof finding === 'string')) return undefined;
  return findings.length > 0 && findings.every(({ length }) => length === 0);
}

async function judge(
  described: TrustInput,
  { sources, readPermissions }: JudgementContext,
): Promise<Map<number, Verdict>> {
  const input = await addFamilies(described, sources);
  const known = judgeOriginals(input);
  if (known.size === input.originals.length) return known;
  return judgeOriginals(await addRanks(input, sources), (await readPermissions()).permissions);
}

async function addRanks(input: TrustInput, sources: TrustSources | undefined): Promise<TrustInput> {
  if (sources === undefined || input.records.length === 0) return input;
  return { ...input, yielding: await sources.readYieldingVmids(), newest: await sources.readNewestVmids() };
}

async function addFamilies(input: TrustInput, sources: TrustSources | undefined): Promise<TrustInput> {
  if (sources === undefined || input.originals.every(isSettled)) return input;
  const findFamily = await sources.loadFamilyLookup();
  // Every pair of originals is compared, and a lookup matches patterns.
  const cache = new WeakMap<object, ReturnType<FamilyLookup>>();
  return {
    ...input,
    findFamily: (template) => cache.getOrInsertComputed(template, () => findFamily(template)),
  };
}
