import { graphql } from '../api/graphql.ts';
import { DatabaseError } from '../../store/database-error.ts';
import { withApi } from '../api/open-api.ts';
import { askLinkPlans } from '../ask-link-plans.ts';
import type { LinkPlanShown } from '../links.ts';
import type { SettingOptions } from '../load-settings.ts';
import type { Surroundings } from '../surroundings.ts';

/** Has both ends of all links looked at. That takes a store; one that is not there is not made for a look. */
export async function examineLinks(
  options: SettingOptions,
  surroundings: Surroundings,
): Promise<LinkPlanShown[]> {
  try {
    await withApi(options, surroundings, (api) =>
      api.ask(
        graphql(`
          {
            __typename
          }
        `),
        {},
      ),
    );
    return await askLinkPlans(options, surroundings);
  } catch (error) {
    if (error instanceof DatabaseError) return [];
    throw error;
  }
}
