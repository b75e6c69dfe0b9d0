/** Derives a run's title, such as `windows-11 to 7 nodes`, from its steps. */
import type { Prisma, ReplicationStep } from '../../../prisma/types.ts';
import { readMovedSteps } from '../../jobs/index.ts';
import type { Store } from '../../store/store.ts';

/**
 * The kinds of step that a title can describe, in order of precedence. The title describes only the first group
 * that occurs in the run. For example, a run that copies and also removes replicas is named after its copies.
 */
const titledKinds = [['REPLICA', 'TRANSFER'], ['UPDATE'], ['REMOVE']] as const;

/** A summary of a run's steps of one kind. */
export interface RunWork {
  readonly kind: ReplicationStep['kind'];
  /** The names of the originals, by VMID. */
  readonly templates: ReadonlyMap<number, string>;
  /** The nodes in the run's own cluster. */
  readonly nodes: readonly string[];
  /** Whether some of the steps work over a link. */
  readonly usesLink: boolean;
}

/** Returns a title such as `windows-11 to 7 nodes`, or undefined if the run touches no replica or link copy. */
export function formatRunTitle(work: readonly RunWork[]): string | undefined {
  const main = titledKinds
    .map((kinds) => work.filter(({ kind }) => kinds.some((titled) => titled === kind)))
    .find(({ length }) => length > 0);
  if (main === undefined) return undefined;
  const names = [...new Map(main.flatMap(({ templates }) => [...templates])).values()];
  const subject = names.length > 2 ? `${names.length} templates` : names.toSorted().join(' and ');
  const targets = describeTargets(main);
  if (main[0]?.kind === 'UPDATE') return `Update of ${subject} on ${targets}`;
  if (main[0]?.kind === 'REMOVE') return `Removal of ${subject} from ${targets}`;
  return `${subject} to ${targets}`;
}

/** Describes where the steps work. A link's target is not named, because the reader may have no access to it. */
function describeTargets(work: readonly RunWork[]): string {
  const nodes = [...new Set(work.flatMap((item) => item.nodes))];
  const own = nodes.length > 1 ? [`${nodes.length} nodes`] : nodes;
  return [...own, ...(work.some(({ usesLink }) => usesLink) ? ['linked clusters'] : [])].join(' and ');
}

const whereTitled: Prisma.ReplicationStepWhereInput = {
  kind: { in: titledKinds.flat() },
  // Of the work for classes, only the upkeep of their bases counts. A class's own run is named after its kind.
  OR: [{ classId: null }, { kind: { not: 'REMOVE' }, run: { classId: null } }],
};

/** Aggregates steps in the database, because a run can have thousands, and its title is sent with every progress event. */
async function summarizeSteps({ prisma }: Store, selection: Prisma.ReplicationStepWhereInput) {
  const where = { ...selection, ...whereTitled };
  const [sources, targets] = await Promise.all([
    prisma.replicationStep.groupBy({
      by: ['runId', 'kind', 'clusterId', 'sourceVmid', 'lostSourceName'],
      where,
      _min: { name: true, createdAt: true, sourceGeneration: true },
    }),
    prisma.replicationStep.groupBy({ by: ['runId', 'kind', 'targetNode', 'remoteClusterId'], where }),
  ]);
  return { sources, targets };
}

/** Summarizes the steps of some runs, including those that later runs have taken over. */
async function summarizeRuns(store: Store, runIds: number[]): ReturnType<typeof summarizeSteps> {
  const { sources, targets } = await summarizeSteps(store, { runId: { in: runIds } });
  const retried = await store.prisma.replicationRun.findMany({
    where: { id: { in: runIds }, movedSteps: { not: null } },
    select: { id: true, movedSteps: true },
  });
  for (const { id: runId, ...run } of retried) {
    const moved = await summarizeSteps(store, { id: { in: readMovedSteps(run).map(({ id }) => id) } });
    sources.push(...moved.sources.map((row) => ({ ...row, runId })));
    targets.push(...moved.targets.map((row) => ({ ...row, runId })));
  }
  return { sources, targets };
}

/** Reads the titles of runs by run ID. Omits the runs that have none. */
export async function readRunTitles(store: Store, runIds: readonly number[]): Promise<Map<number, string>> {
  const { sources, targets } = await summarizeRuns(store, [...new Set(runIds)]);
  const originals = await store.prisma.template.findMany({
    where: {
      clusterId: { in: [...new Set(sources.map(({ clusterId }) => clusterId))] },
      vmid: { in: [...new Set(sources.map(({ sourceVmid }) => sourceVmid))] },
    },
    select: {
      clusterId: true,
      vmid: true,
      name: true,
      createdAt: true,
      discoveredAt: true,
      generation: true,
    },
  });
  const byVmid = Map.groupBy(originals, ({ vmid }) => vmid);
  const findName = ({ clusterId, sourceVmid, lostSourceName, _min: step }: (typeof sources)[number]) => {
    if (lostSourceName !== null) return lostSourceName;
    // VMIDs are reused. A template is the step's source only if it was discovered before the step was created, and
    // has the generation that the step expected.
    const existed = ({ createdAt, discoveredAt, generation }: (typeof originals)[number]) =>
      Number(discoveredAt ?? createdAt) <= Number(step.createdAt) &&
      (step.sourceGeneration ?? generation) === generation;
    const original = byVmid.get(sourceVmid)?.findLast((row) => row.clusterId === clusterId && existed(row));
    return original?.name ?? step.name ?? String(sourceVmid);
  };
  const titles = new Map<number, string>();
  for (const [runId, ofRun] of Map.groupBy(sources, (source) => source.runId)) {
    const work = [...Map.groupBy(ofRun, ({ kind }) => kind)].map(([kind, group]) => {
      const rows = targets.filter((row) => row.runId === runId && row.kind === kind);
      return {
        kind,
        templates: new Map(group.map((source) => [source.sourceVmid, findName(source)])),
        nodes: rows.flatMap((row) => (row.remoteClusterId === null ? row.targetNode : [])),
        usesLink: rows.some((row) => row.remoteClusterId !== null),
      };
    });
    const title = formatRunTitle(work);
    if (title !== undefined) titles.set(runId, title);
  }
  return titles;
}
