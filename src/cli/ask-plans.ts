import { graphql } from './api/graphql.ts';
import { refuseUserErrors, type HubApi } from './api/hub-api.ts';
import { planFields, type PlanShown } from './plans.ts';
import { refuseNoClusters } from './no-clusters.ts';
import type { RunRequest } from './follow-runs.ts';

const planDocument = graphql(
  `
    mutation ($input: ReplicateInput!) {
      replicate(input: $input) {
        plans {
          ...PlanFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [planFields],
);

/** What a request would do, one plan a cluster. */
export async function askPlans(api: HubApi, request: RunRequest): Promise<PlanShown[]> {
  const { replicate } = await api.ask(planDocument, { input: { ...request, dryRun: true } });
  refuseUserErrors(replicate.userErrors);
  const plans = replicate.plans ?? [];
  if (plans.length === 0) throw refuseNoClusters();
  return plans;
}
