/** Reports originals that `sameName: merge` treats as one template although they differ. */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { createRemedy } from '../../domain/remedy.ts';
import { formatBytes } from '../../guests/index.ts';
import { listUnrelatedDifferences } from '../../inventory/inheritance/comparison.ts';
import { parseInheritance } from '../../inventory/inheritance/values.ts';
import { readProfile } from '../../inventory/lineage/profile.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { isWaitingSince } from '../../inventory/waiting-period.ts';
import {
  describeSeparateBuilds,
  findSeparateBuilds,
  groupMergedOriginals,
  hasBuildDate,
  readEvaluation,
  type ClusterEvaluation,
  type EvaluatedOriginal,
} from '../placements/index.ts';
import { formatGuest, type ProblemSource } from './problem.ts';
import { createRenameStep } from './template-remedies.ts';

/** An original with the times of its rebuilds. */
type Row = TemplateRow & { readonly changes: readonly { readonly at: Date }[] };

/** Reports at most one problem for each group of originals that count as one. */
export const readMergedOriginals: ProblemSource = async (store, clusterIds, clock) => {
  const { clusters } = await readEvaluation({ store, clock });
  const groups = clusters.filter(({ id }) => clusterIds.includes(id)).flatMap(listGroups);
  if (groups.length === 0) return [];
  const rows = await store.prisma.template.findMany({
    where: { clusterId: { in: clusterIds }, isReplica: false, state: 'PRESENT' },
    include: { changes: { where: { kind: 'REBUILT' }, select: { at: true } } },
  });
  const rowsById = new Map(rows.map((row) => [row.id, row]));
  // Evaluations are cached, so the time is applied only here.
  const now = clock.now();
  return groups.flatMap(({ group, firstScanAt }) => {
    const groupRows = group.flatMap(({ id }) => rowsById.get(id) ?? []);
    return reportSeparateBuilds(group, firstScanAt, now) ?? reportDifferences(groupRows, now) ?? [];
  });
};

function listGroups({ originals, firstScanAt }: ClusterEvaluation) {
  const merged = originals.filter(({ mergedWith }) => mergedWith.length > 0);
  return groupMergedOriginals(merged).map((group) => ({ group, firstScanAt }));
}

/** Warns about originals that were made at different times, once nobody seems to be building on each node in turn. */
function reportSeparateBuilds(
  group: readonly EvaluatedOriginal[],
  firstScanAt: number | undefined,
  now: number,
): Problem | undefined {
  const handMade = group.filter(hasBuildDate);
  const builds = findSeparateBuilds(handMade, firstScanAt);
  if (!builds || isWaitingSince(builds.lastMadeAt, now)) return undefined;
  return createMismatch(handMade, {
    title: 'One name, several builds',
    // With the date in the key, an acknowledgement does not cover a later build.
    discriminator: `${builds.newest.name}/${Math.floor(builds.lastMadeAt / 1000)}`,
    summary: `${handMade.length} originals named ${builds.newest.name} are treated as one template, but were made at different times, so nodes may clone different images`,
    message: `${describeGroup(handMade)}. ${describeSeparateBuilds(builds)}`,
    remedies: [
      createRemedy(
        `Rename the others, so that the name means ${builds.newest.vmid}`,
        ...builds.others.map(createRenameStep),
      ),
      createRemedy('If they are equal, acknowledge this warning'),
    ],
  });
}

/**
 * Copies made by hand often differ in their settings, so this is only a note, unless a rebuild has left some of them
 * behind for longer than the waiting period.
 */
function reportDifferences(group: readonly Row[], now: number): Problem | undefined {
  const rebuilds = group.flatMap(({ changes }) => changes);
  // A rebuild can leave behind only an original that existed before it.
  const isPartlyRebuilt = group.some(
    (row) =>
      row.changes.length === 0 && rebuilds.some(({ at }) => readProfile(row).discoveredAt < at.getTime()),
  );
  const differences = [
    ...listDifferentSettings(group),
    ...listDifferentInheritance(group),
    ...(isPartlyRebuilt ? ['only some were rebuilt'] : []),
  ];
  if (differences.length === 0) return undefined;
  const isBeingRebuilt = rebuilds.some(({ at }) => isWaitingSince(at, now));
  return createMismatch(group, {
    ...(isPartlyRebuilt && !isBeingRebuilt
      ? { title: 'Conflicting templates' }
      : { title: 'Copies made by hand differ', severity: 'INFO' }),
    discriminator: group[0]?.name,
    summary: `${group.length} originals named ${group[0]?.name} are treated as one template, but ${isPartlyRebuilt ? 'only some were rebuilt' : 'their settings differ'}`,
    message: `${describeGroup(group)} but differ (${differences.join(', ')})`,
    remedies: [createRemedy('Rebuild them, or keep only one')],
  });
}

function listDifferentSettings(group: readonly Row[]): string[] {
  const settings = {
    'disk size': group.map(({ diskBytes }) => diskBytes),
    cores: group.map(({ cores }) => cores),
    memory: group.map(({ memoryBytes }) => memoryBytes),
    'OS type': group.map(({ osType }) => osType),
  };
  return Object.entries(settings).flatMap(([label, values]) => {
    if (new Set<unknown>(values).size <= 1) return [];
    const shown = values.map((value) =>
      typeof value === 'bigint' ? formatBytes(Number(value)) : (value ?? 'unset'),
    );
    return `${label} ${shown.join(' / ')}`;
  });
}

function listDifferentInheritance(group: readonly Row[]): string[] {
  const values = group.map(({ inheritance }) => parseInheritance(inheritance).values);
  const keys = values.flatMap((first) => values.flatMap((second) => listUnrelatedDifferences(first, second)));
  return [...new Set(keys)];
}

function describeGroup(group: readonly (Row | EvaluatedOriginal)[]): string {
  return `${new Intl.ListFormat('en-GB').format(group.map(formatGuest))} are treated as one template (sameName: merge)`;
}

function createMismatch(
  group: readonly (Row | EvaluatedOriginal)[],
  details: Omit<Parameters<typeof createProblem>[1], 'kind' | 'code' | 'subject'>,
): Problem {
  const problem = createProblem(
    { clusterId: group[0]?.clusterId, nodes: [...new Set(group.flatMap(({ node }) => node ?? []))] },
    { kind: 'CONFLICT', code: 'SAME_NAME_MISMATCH', subject: 'templates', ...details },
  );
  return { ...problem, templateName: group[0]?.name };
}
