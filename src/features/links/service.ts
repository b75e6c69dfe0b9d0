import {
  confirmLinkedCluster,
  expireLinkedClusters,
  observeLinkedCluster,
  type LinkContext,
} from './context.ts';
import type { Link } from './link.ts';
import { loadLinkPlan, type LinkPlanResult } from './plan-loader.ts';
import { checkLinkEndpoints } from './plan/privileges.ts';
import { checkLinkSource } from './plan/source-account.ts';
import { filterLinks, readLinks, setPaused, type LinkFilter, type LinkKey } from './repository.ts';

/** Lists, plans and pauses links. Methods throw `JobError` (`CLUSTER_NOT_FOUND`) for an unknown link. */
export interface LinkService {
  /** Lists the links in the order of the clusters file. */
  list(): Promise<readonly Link[]>;
  /** Computes the plans of the matching links without starting any transfer. */
  plan(filter: LinkFilter): Promise<readonly LinkPlanResult[]>;
  /** Pauses or resumes a link. A pause in the clusters file cannot be ended here. */
  setPaused(key: LinkKey, paused: boolean): Promise<Link>;
}

export function createLinkService(context: LinkContext): LinkService {
  const plan = async (link: Link): Promise<LinkPlanResult> => {
    expireLinkedClusters(context, link);
    const observation = await confirmLinkedCluster(context, await observeLinkedCluster(context, link.from));
    return loadLinkPlan(context, link, { observation });
  };
  return {
    list: () => readLinks(context),
    plan: async (filter) => Promise.all(filterLinks(await readLinks(context), filter).map(plan)),
    setPaused: (key, paused) => setPaused(context, key, paused),
  };
}

/** Checks both ends of each outgoing link of a cluster without starting any transfer. */
export async function diagnoseLinks(service: LinkService, from: string) {
  const links = await service.list();
  if (!links.some((link) => link.from === from)) return [];
  return (await service.plan({ from })).map(toDiagnosis);
}

function toDiagnosis({ plan, input }: LinkPlanResult) {
  const { from: fromClusterId, to: toClusterId, blocker, lines } = plan;
  const source = checkLinkSource(input, plan);
  return {
    fromClusterId,
    sourceError: source.error ?? null,
    sourceCommands: source.commands,
    toClusterId,
    errorCode: blocker?.code ?? null,
    errorMessage: blocker?.message ?? null,
    endpoints: checkLinkEndpoints(input, plan).map((status) => ({ ...status, error: status.error ?? null })),
    lines: lines.map(({ sourceName, status: state, reason, warnings }) => ({
      sourceName,
      state,
      warnings,
      reason: reason?.message ?? null,
    })),
  };
}
