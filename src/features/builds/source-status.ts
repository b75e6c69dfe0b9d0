/** Reads builds and the state of a family's source, within the store's access scope. */
import type { ImageBuild } from '../../../prisma/types.ts';
import type { Store } from '../../store/store.ts';
import {
  latestChannel,
  compareVersions,
  imagePresets,
  type ImageSource,
  type FamilySpec,
} from '../families/index.ts';

/** A build without the step's internal state, which may contain the user's cloud-config. */
export type BuildView = Omit<ImageBuild, 'plan' | 'progress'>;

/** Sorts builds by version, oldest first. IDs do not show the order of builds that were recovered from notes. */
export function sortBuilds<Build extends Pick<ImageBuild, 'version'>>(builds: readonly Build[]): Build[] {
  return builds.toSorted((a, b) => compareVersions('DATE', a.version, b.version));
}

/** Lists the builds of the named families, newest first. */
export async function listBuilds(
  { prisma }: Pick<Store, 'prisma'>,
  ...families: readonly string[]
): Promise<BuildView[]> {
  const builds = await prisma.imageBuild.findMany({
    where: { family: { in: [...families] } },
    omit: { plan: true, progress: true },
  });
  return sortBuilds(builds).toReversed();
}

export interface SourceStatus {
  readonly family: string;
  readonly clusterId: string;
  /** The preset's name, or the URL of the image or of the checksum file. */
  readonly image: string;
  /** The most recent run that checked the source. It may be unfinished. */
  readonly lastRunId: number | null;
  /** The version that `latest` points to, whether it was built or made by hand. */
  readonly latestVersion: string | undefined;
  /** When the image of that version was published. Null if there is no such version. */
  readonly publishedAt: Date | null;
  /** When that image becomes, or became, stale. */
  readonly staleAt: Date | null;
}

/** Returns the state of each family's source. Omits families without a source in a cluster that the caller can access. */
export async function readSourceStatuses(
  store: Pick<Store, 'prisma' | 'scope'>,
  specs: readonly FamilySpec[],
): Promise<SourceStatus[]> {
  const { prisma, scope } = store;
  const sources = specs.flatMap(({ name: family, source }) =>
    source === undefined || scope?.clusters?.includes(source.cluster) === false ? [] : { family, source },
  );
  if (sources.length === 0) return [];
  const names = sources.map(({ family }) => family);
  const runs = await prisma.replicationRun.groupBy({
    by: ['family', 'clusterId'],
    where: { family: { in: names } },
    _max: { id: true },
  });
  const versions = await prisma.familyVersion.findMany({
    where: { family: { name: { in: names } }, channels: { some: { name: latestChannel } } },
    select: { name: true, family: { select: { name: true } } },
  });
  const latest = new Map(versions.map(({ name, family }) => [family.name, name]));
  const buildsOf = Map.groupBy(await listBuilds(store, ...names), ({ family }) => family);
  return sources.map(({ family, source }) => {
    const builds = buildsOf.get(family)?.filter(({ state }) => state === 'SUCCEEDED') ?? [];
    const current = builds.find(({ version }) => version === latest.get(family));
    return {
      family,
      clusterId: source.cluster,
      image: source.image ?? source.url ?? source.checksums ?? '',
      lastRunId:
        runs.find((run) => run.family === family && run.clusterId === source.cluster)?._max.id ?? null,
      latestVersion: latest.get(family),
      ...(current ? dateImage(source, current, builds) : { publishedAt: null, staleAt: null }),
    };
  });
}

const dayMs = 86_400_000;
const defaultStaleAfterDays = 90;

/**
 * Returns when the image of a build was published and when it becomes stale. If the publisher gives no date,
 * the first build of the same image counts, so that a changed recipe does not make an old image look new.
 */
function dateImage(
  source: ImageSource,
  build: Pick<ImageBuild, 'digest' | 'publishedAt' | 'startedAt'>,
  builds: readonly Pick<ImageBuild, 'digest' | 'startedAt'>[],
): { publishedAt: Date; staleAt: Date } {
  const starts = [build, ...builds].filter(({ digest }) => digest === build.digest);
  const publishedAt =
    build.publishedAt ?? new Date(Math.min(...starts.map(({ startedAt }) => startedAt.getTime())));
  const preset = source.image && imagePresets[source.image];
  const days = source.staleAfterDays ?? preset?.staleAfterDays ?? defaultStaleAfterDays;
  return { publishedAt, staleAt: new Date(publishedAt.getTime() + days * dayMs) };
}
