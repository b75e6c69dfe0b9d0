import type {
  ChannelMove,
  Family,
  FamilyVersion,
  VersionClone,
} from '../../../prisma/generated/sqlite/client.ts';
import type { Store } from '../../store/store.ts';
import { compareVersions, type VersionFacts } from './plan/versions.ts';
import { parseStoredFamily, type FamilySpec } from './spec.ts';

/** A channel as it is shown. */
export interface ChannelView {
  readonly name: string;
  /** Null: it points to nothing that there is for the caller. */
  readonly version: string | null;
  readonly movedAt: Date;
}

/** A family as it is shown. */
export interface FamilyView extends Pick<Family, 'id' | 'name' | 'fromFile'> {
  readonly spec: FamilySpec;
  readonly remarks: readonly string[];
  readonly channels: readonly ChannelView[];
}

/** A version as it is shown. */
export type VersionView = FamilyVersion & VersionFacts & { readonly clones: readonly VersionClone[] };

/** A store as a caller has it. */
type ScopedStore = Pick<Store, 'prisma' | 'scope'>;

/** What versions fulfil that there are for a caller: who sees some clusters only, sees those with an original there. */
function visibleVersionFilter({ scope }: ScopedStore) {
  const clusters = scope?.clusters ?? null;
  return clusters === null ? {} : { templates: { some: { clusterId: { in: [...clusters] } } } };
}

/** The families that there are for a caller, by name: all, the one of this name, or those with these numbers. */
export async function listVisibleFamilies(
  store: ScopedStore,
  { name, ids }: { readonly name?: string; readonly ids?: readonly number[] } = {},
): Promise<FamilyView[]> {
  const clusters = store.scope?.clusters ?? null;
  const seen = visibleVersionFilter(store);
  const rows = await store.prisma.family.findMany({
    where: {
      name,
      id: ids && { in: [...ids] },
      dormant: false,
      ...(clusters === null ? {} : { versions: { some: seen } }),
    },
    orderBy: { name: 'asc' },
    include: { channels: { orderBy: { name: 'asc' } } },
  });
  const pointedTo = rows.flatMap(({ channels }) => channels.flatMap(({ versionId }) => versionId ?? []));
  const versions = await store.prisma.familyVersion.findMany({
    where: { id: { in: pointedTo }, ...seen },
    select: { id: true, name: true },
  });
  const nameOf = new Map(versions.map((version) => [version.id, version.name]));
  const troubles = await readTagErrors(store, name);
  return rows.map(({ id, name: own, fromFile, spec, remarks, channels }) => ({
    id,
    name: own,
    fromFile,
    spec: parseStoredFamily(spec),
    // They name originals of any cluster.
    remarks: clusters === null ? [...parseStringList(remarks), ...(troubles.get(own) ?? [])] : [],
    channels: channels.map(({ name: channel, versionId, movedAt }) => ({
      name: channel,
      version: (versionId === null ? undefined : nameOf.get(versionId)) ?? null,
      movedAt,
    })),
  }));
}

/** So many sentences are told of tags; the others say the same of other templates. */
const maxTagErrors = 20;

/** Why tags of channels are not where they should be, by the name of the family. */
async function readTagErrors(
  { prisma }: ScopedStore,
  family: string | undefined,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const notes = await prisma.givenTags.findMany({
    where: { family: family ?? { not: null }, errorMessage: { not: null } },
    orderBy: [{ clusterId: 'asc' }, { vmid: 'asc' }],
    take: maxTagErrors,
  });
  const byFamily = Map.groupBy(notes, (note) => note.family ?? '');
  return new Map(
    [...byFamily].map(([name, found]) => [name, found.flatMap(({ errorMessage }) => errorMessage ?? [])]),
  );
}

function parseStringList(list: string): string[] {
  const texts: unknown = JSON.parse(list);
  return Array.isArray(texts) ? texts.map(String) : [];
}

/** The versions of a family that there are for a caller, the newest first. */
export async function listVisibleVersions(
  store: ScopedStore,
  { id: familyId, spec }: Pick<FamilyView, 'id' | 'spec'>,
): Promise<VersionView[]> {
  const rows = await store.prisma.familyVersion.findMany({
    where: { familyId, ...visibleVersionFilter(store) },
    include: {
      templates: { where: { state: { not: 'MISSING' } }, select: { id: true }, take: 1 },
      clones: { orderBy: [{ clusterId: 'asc' }, { vmid: 'asc' }] },
    },
  });
  return rows
    .map(({ templates, ...version }) => ({ ...version, hasOriginal: templates.length > 0 }))
    .sort((a, b) => compareVersions(spec.version.order, b.name, a.name));
}

/** Moves that are shown of a family. */
const maxMoves = 100;

/** The last moves of a family's channels, the newest first. They are for who sees every cluster. */
export async function listVisibleChannelMoves(store: ScopedStore, familyId: number): Promise<ChannelMove[]> {
  if ((store.scope?.clusters ?? null) !== null) return [];
  return store.prisma.channelMove.findMany({
    where: { familyId },
    orderBy: { id: 'desc' },
    take: maxMoves,
  });
}
