import { confirmLinkedCluster, observeLinkedCluster, type LinkContext } from './context.ts';
import type { Link } from './link.ts';
import { loadLinkPlan, type LinkPlanResult } from './plan-loader.ts';
import { checkLinkEndpoints } from './plan/privileges.ts';
import {
  filterLinks,
  previewRules,
  readLinks,
  resetRules,
  setRules,
  type LinkFilter,
  type LinkKey,
} from './repository.ts';

/**
 * Lists, plans and configures links. Methods throw `JobError` (`CLUSTER_NOT_FOUND`) for an unknown link and
 * `InvalidPolicyError` for invalid rules.
 */
export interface LinkService {
  /** Lists the links with their effective rules, in the order of the clusters file. */
  list(): Promise<readonly Link[]>;
  /** Computes the plans of the matching links without starting any transfer. */
  plan(filter: LinkFilter): Promise<readonly LinkPlanResult[]>;
  /** Stores rules that replace those from the clusters file. */
  set(key: LinkKey, rules: unknown): Promise<Link>;
  /** Previews the link and its plan under the given rules, without storing the rules. */
  preview(key: LinkKey, rules: unknown): Promise<{ readonly link: Link; readonly plan: LinkPlanResult }>;
  /** Restores the rules from the clusters file. */
  reset(key: LinkKey): Promise<Link>;
}

export function createLinkService(context: LinkContext): LinkService {
  const plan = async (link: Link): Promise<LinkPlanResult> => {
    for (const id of [link.from, link.to]) context.caches.get(id)?.guests.expire();
    const observation = await confirmLinkedCluster(context, await observeLinkedCluster(context, link.from));
    return loadLinkPlan(context, link, { observation });
  };
  return {
    list: () => readLinks(context),
    plan: async (filter) => Promise.all(filterLinks(await readLinks(context), filter).map(plan)),
    set: (key, rules) => setRules(context, key, rules),
    preview: async (key, rules) => {
      const link = await previewRules(context, key, rules);
      return { link, plan: await plan(link) };
    },
    reset: (key) => resetRules(context, key),
  };
}

/** Checks both ends of each outgoing link of a cluster without starting any transfer. */
export async function diagnoseLinks(service: LinkService, from: string) {
  const links = await service.list();
  if (!links.some((link) => link.from === from)) return [];
  return (await service.plan({ from })).map(toDiagnosis);
}

function toDiagnosis({ plan, input }: LinkPlanResult) {
  const { to: toClusterId, blocker, lines } = plan;
  return {
    toClusterId,
    errorCode: blocker?.code ?? null,
    errorMessage: blocker?.message ?? null,
    endpoints: checkLinkEndpoints(input).map((status) => ({ ...status, error: status.error ?? null })),
    lines: lines.map(({ status: state, reason, warnings }) => ({
      state,
      warnings,
      reason: reason?.message ?? null,
    })),
  };
}
