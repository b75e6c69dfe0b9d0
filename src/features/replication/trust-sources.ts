/** Collects what the verdicts on a cluster's originals need from outside the inventory (see `inventory/trust/`). */
import { formatTokenId, parseToken } from '../../domain/account.ts';
import type { FamilyLookup } from '../../inventory/lineage/successors.ts';
import type { TrustSources } from '../../inventory/trust/judgement.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Store } from '../../store/store.ts';
import { readClusterEvaluation } from '../placements/index.ts';

export interface TrustSourceOptions {
  readonly store: Store;
  readonly clock: Clock;
  readonly links: readonly { readonly to: string; readonly token: { reveal(): string } }[];
  loadFamilyLookup(clusterId: string): Promise<FamilyLookup>;
  readNewestVmids(clusterId: string): Promise<ReadonlySet<number>>;
}

export function createTrustSources(options: TrustSourceOptions, clusterId: string): TrustSources {
  const tokens = options.links.flatMap(
    ({ to, token }) => (to === clusterId && parseToken(token.reveal())) || [],
  );
  return {
    linkAccounts: tokens.map(formatTokenId),
    loadFamilyLookup: () => options.loadFamilyLookup(clusterId),
    readNewestVmids: () => options.readNewestVmids(clusterId),
    readYieldingVmids: async () => {
      const { sharedNames = [] } = (await readClusterEvaluation(options, clusterId)) ?? {};
      const yielding = sharedNames
        .flatMap(({ namesakes }) => namesakes)
        .filter(({ standing = 'CURRENT' }) => standing !== 'CURRENT');
      return new Set(yielding.flatMap(({ row }) => row?.vmid ?? []));
    },
  };
}
