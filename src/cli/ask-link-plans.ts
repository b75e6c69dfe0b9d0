import { graphql } from './api/graphql.ts';
import { refuseUserErrors } from './api/hub-api.ts';
import { withApi, type ApiOptions } from './api/open-api.ts';
import { linkPlanFields, type LinkPlanShown } from './links.ts';
import type { Surroundings } from './surroundings.ts';

/** The ends of links; all where none is given. */
export interface LinkPlanOptions extends ApiOptions {
  readonly from?: string;
  readonly to?: string;
}

const document = graphql(
  `
    mutation ($input: PlanLinksInput!) {
      planLinks(input: $input) {
        plans {
          ...LinkPlanFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [linkPlanFields],
);

/** Has both ends of links looked at, and answers what the next pass would send. @throws CommandFailed */
export async function askLinkPlans(
  { from, to, ...options }: LinkPlanOptions,
  surroundings: Surroundings,
): Promise<LinkPlanShown[]> {
  const input = { fromClusterId: from, toClusterId: to };
  const { planLinks } = await withApi(options, { ...surroundings, deciding: true }, (api) =>
    api.ask(document, { input }),
  );
  refuseUserErrors(planLinks.userErrors);
  return planLinks.plans;
}
