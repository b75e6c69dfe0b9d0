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

/** Links as the API asks for them. */
export interface LinkService {
  /** As they hold now, in the order of the clusters file. */
  list(): Promise<readonly Link[]>;
  /** What the next pass would do for links, without doing it. @throws ReplicationError CLUSTER_NOT_FOUND */
  plan(ends: LinkFilter): Promise<readonly LinkPlanResult[]>;
  /** Sets the rules of a link, in place of the clusters file's. @throws InvalidPolicyError, ReplicationError */
  set(name: LinkKey, rules: unknown): Promise<Link>;
  /** The link as other rules would have it, and what they would lead to. @throws InvalidPolicyError, ReplicationError */
  preview(name: LinkKey, rules: unknown): Promise<{ readonly link: Link; readonly plan: LinkPlanResult }>;
  /** Lets the clusters file's rules hold again. @throws ReplicationError */
  reset(name: LinkKey): Promise<Link>;
}

/** Creates the service that lists, plans and configures links. */
export function createLinkService(tools: LinkContext): LinkService {
  const plan = async (link: Link): Promise<LinkPlanResult> => {
    const observation = await confirmLinkedCluster(tools, await observeLinkedCluster(tools, link.from));
    return loadLinkPlan(tools, link, { observation });
  };
  return {
    list: () => readLinks(tools),
    plan: async (ends) => Promise.all(filterLinks(await readLinks(tools), ends).map(plan)),
    set: (name, rules) => setRules(tools, name, rules),
    preview: async (name, rules) => {
      const link = await previewRules(tools, name, rules);
      return { link, plan: await plan(link) };
    },
    reset: (name) => resetRules(tools, name),
  };
}

/** What was found of a link, without what would be done. */
export interface LinkDiagnosis {
  readonly toClusterId: string;
  readonly errorCode: string | null;
  readonly errorMessage: string | null;
  readonly entries: readonly { readonly address: string; readonly fault: string | null }[];
  readonly lines: readonly { readonly state: string; readonly reason: string | null }[];
}

/** Looks at the links that lead away from a cluster, from both ends; nothing is sent. */
export async function diagnoseLinks(service: LinkService, from: string): Promise<LinkDiagnosis[]> {
  const links = await service.list();
  if (!links.some((link) => link.from === from)) return [];
  return (await service.plan({ from })).map(toDiagnosis);
}

function toDiagnosis({ plan, input }: LinkPlanResult): LinkDiagnosis {
  const { to: toClusterId, blocker, lines } = plan;
  return {
    toClusterId,
    errorCode: blocker?.code ?? null,
    errorMessage: blocker?.message ?? null,
    entries: checkLinkEndpoints(input).map(({ address, fault }) => ({ address, fault: fault ?? null })),
    lines: lines.map(({ status: state, reason }) => ({ state, reason: reason?.message ?? null })),
  };
}
