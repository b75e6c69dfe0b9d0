/** Problems with the names that tools clone. */
import type { ProblemCode } from '../../domain/problem-codes.ts';
import { createProblem, type Problem } from '../../domain/problem.ts';
import { cliStep, createRemedy } from '../../domain/remedy.ts';
import { explainAliasDelay, type AliasPlacement, type ClusterEvaluation } from '../placements/index.ts';
import { advise, type Topic } from './problem.ts';

/** Reports each guest that a tool could select in place of a channel's version. */
export function listConflictingGuestProblems({ id: clusterId, aliases }: ClusterEvaluation): Problem[] {
  return aliases.flatMap(({ family, channel, conflictingGuests, isWithheld }) =>
    conflictingGuests.map(({ vmid, node, name }) => {
      const effect = isWithheld
        ? 'no version gets that name'
        : 'tools that clone by name may get that guest instead';
      return createProblem(
        { clusterId, node, vmid },
        {
          kind: 'CONFLICT',
          code: 'ALIAS_TAKEN',
          severity: 'ERROR',
          subject: `family ${family.name}`,
          title: `The name ${name} is taken`,
          ...advise(
            `Guest ${vmid} on ${node} is named ${name}, which is the alias of ${family.name}@${channel}, so ${effect}`,
            'Rename the guest in Proxmox, or give the channel another alias',
          ),
        },
      );
    }),
  );
}

/** Reports each family that has templates in the cluster, but does not get its alias because another family has it. */
export function listRivalProblems({ id: clusterId, aliases }: ClusterEvaluation): Problem[] {
  return aliases.flatMap(({ family: owner, pattern, competingFamilies }) =>
    competingFamilies.map(({ family, channel }) =>
      createProblem(
        { clusterId },
        {
          kind: 'CONFLICT',
          code: 'ALIAS_TAKEN',
          subject: `family ${family.name}`,
          discriminator: `@${channel}`,
          title: `Two families have the alias ${pattern}`,
          ...advise(
            `In this cluster, ${pattern} belongs to family ${owner.name}, so the templates of ${family.name}@${channel} do not get that name`,
            `Give one of the families another alias, or keep ${family.name} out of this cluster`,
          ),
        },
      ),
    ),
  );
}

const offline = { code: 'NODE_OFFLINE', message: 'The node is offline' } as const;
const temporaryCodes: ReadonlySet<ProblemCode> = new Set([offline.code, 'NODE_IN_MAINTENANCE']);

/**
 * Reports, once for each channel, the nodes on which its alias serves another version, and those on which it is missing.
 * This is only information while the nodes are about to catch up, are offline or are in maintenance. Otherwise, another
 * version is a warning, and a missing name is an error because tools fail.
 */
export function listAliasProblems({ id: clusterId, nodes, aliasPlacements }: ClusterEvaluation): Problem[] {
  const states = new Map(nodes.map(({ name, state }) => [name, state]));
  const behind = aliasPlacements
    .filter(({ wanted, isCurrent, blocker }) => (wanted ? !isCurrent : blocker?.code === 'NO_CHANNEL'))
    .flatMap((placement) => {
      const state = states.get(placement.node);
      if (state === 'OFFLINE' && placement.holder) return { ...placement, blocker: offline };
      return state === 'ONLINE' ? placement : [];
    });
  const groups = Map.groupBy(
    behind,
    ({ family, channel, holder }) => `${family} ${channel} ${Boolean(holder)}`,
  );
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    if (!first) return [];
    const { family, channel, name, wanted, holder } = first;
    const waitsFor = group.flatMap(({ node, blocker }) =>
      blocker && !temporaryCodes.has(blocker.code) ? { ...blocker, node } : [],
    );
    const isBlocked = waitsFor.length > 0;
    return createProblem(
      { clusterId, nodes: group.map(({ node }) => node) },
      {
        kind: isBlocked ? 'BLOCKED' : 'PENDING',
        ...(isBlocked && !holder && { severity: 'ERROR' }),
        code: holder ? 'ALIAS_BEHIND' : 'ALIAS_MISSING',
        subject: `family ${family}`,
        discriminator: channel,
        title: holder ? 'Previous version still in use' : 'Name to clone missing',
        message: `${family}@${channel} ${wanted ? `is version ${wanted}` : 'does not exist'}. ${describeAliases(group).join('. ')}`,
        waitsFor,
        summary: holder
          ? `On some nodes, the name ${name} still belongs to a template that ${family}@${channel} no longer points to`
          : `On some nodes, no template of ${family}@${channel} is named ${name}, so tools cannot clone that name`,
        remedies: isBlocked
          ? [createRemedy('See what each node waits for', cliStep('family', 'show', family))]
          : [],
      },
    );
  });
}

/** Says what the nodes that are behind serve and why, in one sentence for all nodes to which the same applies. */
function describeAliases(placements: readonly AliasPlacement[]): string[] {
  const sentences = Map.groupBy(placements, (placement) => {
    const { name, holder, wanted } = placement;
    const served =
      holder?.version === undefined || holder.version === wanted ? 'an earlier copy' : holder.version;
    const reason = explainAliasDelay(placement);
    return `${holder ? `${name} is still ${served}` : `no template is named ${name}`}. ${reason}`;
  });
  return [...sentences].map(([text, group]) => `On ${group.map(({ node }) => node).join(', ')}, ${text}`);
}

export const aliasTopic: Topic = {
  rules: [listAliasProblems, listConflictingGuestProblems, listRivalProblems],
};
