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
import type { TrustInput } from './input.ts';
import type { PermissionReader } from './permissions.ts';
import { isSettled, judgeOriginals } from './rules.ts';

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

interface JudgementContext extends Pick<StoredFacts, 'rows' | 'built'> {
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
  { rows, built, sources, readPermissions }: JudgementContext,
): Promise<ClusterObservation> {
  const yielding = rows.some(isAwaitingVerdict) ? await sources?.readYieldingVmids() : undefined;
  const input = await addFamilies(describeTrust(observation, { rows, built, yielding }), sources);
  const known = judgeOriginals(input);
  const verdicts =
    known.size < input.originals.length
      ? judgeOriginals(await addRanks(input, sources), (await readPermissions()).permissions)
      : known;
  const recorded = listRecordedVerdicts(rows);
  const templates = observation.templates.map((template) => ({
    ...template,
    verdict: (template.isRead ? verdicts : recorded).get(template.vmid),
  }));
  return { ...observation, templates };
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
