import type { LinkService } from './create-links.ts';
import { judgeEntries } from './plan/judge-entries.ts';
import type { SurveyedLink } from './survey/survey-link.ts';

/** What was found of a link, without what would be done. */
export interface LinkFinding {
  readonly toClusterId: string;
  readonly errorCode: string | null;
  readonly errorMessage: string | null;
  readonly entries: readonly { readonly address: string; readonly fault: string | null }[];
  readonly lines: readonly { readonly state: string; readonly reason: string | null }[];
}

/** Looks at the links that lead away from a cluster, from both ends; nothing is sent. */
export async function examineLinks(service: LinkService, from: string): Promise<LinkFinding[]> {
  const links = await service.list();
  if (!links.some((link) => link.from === from)) return [];
  return (await service.plan({ from })).map(toFinding);
}

function toFinding({ plan, input }: SurveyedLink): LinkFinding {
  const { to: toClusterId, held, lines } = plan;
  return {
    toClusterId,
    errorCode: held?.code ?? null,
    errorMessage: held?.message ?? null,
    entries: judgeEntries(input).map(({ address, fault }) => ({ address, fault: fault ?? null })),
    lines: lines.map(({ status: state, reason }) => ({ state, reason: reason?.message ?? null })),
  };
}
