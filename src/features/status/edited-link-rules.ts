/**
 * Version 0.3.0 could override a link's rules through the API. The upgrade pauses such a link, and its rules are
 * reported until it is resumed.
 */
import { stringify } from 'yaml';
import { createProblem, type Problem } from '../../domain/problem.ts';
import { cliStep, createRemedy } from '../../domain/remedy.ts';
import type { Store } from '../../store/store.ts';

/** Reports the configured links that start in `clusterIds` and have edited rules. */
export async function readEditedRuleProblems(
  { prisma, scope }: Store,
  clusterIds: string[],
): Promise<Problem[]> {
  const states = await prisma.linkState.findMany({
    where: { fromId: { in: clusterIds }, fileRules: { not: null } },
  });
  return states.flatMap(({ fromId, toId, editedRules }) => {
    if (editedRules === null || scope?.clusters?.includes(toId) === false) return [];
    // Messages and log entries have one line.
    const yaml = stringify(JSON.parse(editedRules), { collectionStyle: 'flow', lineWidth: 0 }).trimEnd();
    const summary = `The link from ${fromId} to ${toId} is paused, because its rules were edited through the API`;
    return createProblem(
      { clusterId: fromId },
      {
        kind: 'BLOCKED',
        code: 'LINK_RULES_EDITED',
        subject: 'link',
        discriminator: toId,
        title: 'Link paused by the upgrade',
        summary,
        message: `${summary}. Move them to the clusters file, then resume the link. The rules: ${yaml}`,
        remedies: [
          createRemedy(
            'Move the rules from the details to the clusters file, then resume the link',
            cliStep('link', 'list'),
          ),
        ],
      },
    );
  });
}
