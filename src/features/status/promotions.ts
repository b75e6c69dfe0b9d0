/** The problem that asks an administrator to confirm promotions that the database or a renamed family lacks. */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { cliStep, createRemedy, type RemedyStep } from '../../domain/remedy.ts';
import { compareStrings } from '../../lib/compare.ts';
import type { DisputedChannel } from '../placements/index.ts';
import { mergeSteps } from './causes.ts';

/** Returns one error for the unconfirmed channels of all clusters, or nothing if there are none. */
export function describeUnconfirmedPromotions(unconfirmed: readonly DisputedChannel[]): Problem[] {
  if (unconfirmed.length === 0) return [];
  const channels = [
    ...Map.groupBy(unconfirmed, ({ family, channel }) => `${family.name}@${channel}`).values(),
  ]
    .flatMap((group) =>
      group[0] ? suggest({ ...group[0], claims: group.flatMap(({ claims }) => claims) }) : [],
    )
    .toSorted((a, b) => compareStrings(a.text, b.text));
  const list = channels.map(({ text }) => text).join('; ');
  const summary =
    'Promotions may be missing because the database was lost or restored, or a family was renamed';
  const problem = createProblem(
    {},
    {
      kind: 'CONFLICT',
      code: 'PROMOTIONS_UNCONFIRMED',
      severity: 'ERROR',
      subject: 'families',
      title: 'Promotions need confirmation',
      summary,
      message: `${summary}: ${list}. These channels keep their aliases and tags in Proxmox until you promote the suggested version or another one`,
      remedies: [
        createRemedy(
          'Promote the suggested versions, or others of your choice',
          ...mergeSteps(channels.map(({ step }) => step)),
        ),
      ],
    },
  );
  return [problem];
}

/** Suggests the version with the most aliases and tags. Without any, the version in the database remains. */
function suggest({ family, channel, claims }: DisputedChannel): { text: string; step: RemedyStep } {
  const count = ({ id }: { id: number }) => claims.filter(({ versionId }) => versionId === id).length;
  const usable = family.versions.filter(({ isRevoked }) => !isRevoked);
  const claimed = usable
    .filter((version) => count(version) > 0)
    .toSorted((a, b) => count(b) - count(a) || b.id - a.id);
  const storedId = family.channels.find(({ name }) => name === channel)?.versionId;
  const stored = usable.find(({ id }) => id === storedId);
  const version = claimed[0] ?? stored;
  const shown = claimed.map(({ name }) => name).join(' and ') || 'a template without a version';
  // The version may have been retired meanwhile, or may still be on its way to a node.
  const flags = channel === 'stable' ? ['--force'] : ['--force', '--yes'];
  return {
    text: `${family.name}@${channel} is on ${shown} in Proxmox${stored ? ` and on ${stored.name} in the database` : ''}`,
    step: version
      ? cliStep('family', 'promote', family.name, version.name, channel, ...flags)
      : cliStep('family', 'show', family.name),
  };
}
