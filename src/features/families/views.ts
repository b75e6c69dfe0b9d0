import { z } from 'zod';
import type {
  ChannelMove,
  Family,
  FamilyVersion,
  VersionClone,
} from '../../../prisma/generated/sqlite/client.ts';
import type { Store } from '../../store/store.ts';
import type { FamilyWarning } from './plan/desired-state.ts';
import { compareVersions, type VersionFacts } from './plan/versions.ts';
import { parseStoredFamily, type FamilySpec } from './spec.ts';

export interface ChannelView {
  readonly family: string;
  readonly name: string;
  /** The version that the channel points to. Null if it is unset or not visible to the caller. */
  readonly version: string | null;
  readonly alias: string | null;
  readonly movedAt: Date;
}

export interface FamilyView extends Pick<Family, 'id' | 'name' | 'fromFile'> {
  readonly spec: FamilySpec;
  readonly warnings: readonly string[];
  readonly channels: readonly ChannelView[];
}

export type VersionView = FamilyVersion &
  VersionFacts & { readonly family: string; readonly clones: readonly VersionClone[] };

/** A store restricted to the caller's access scope. */
type ScopedStore = Pick<Store, 'prisma' | 'scope'>;

/** Builds a filter for the versions that have an original in a cluster visible to the caller. */
function visibleVersionFilter({ scope }: ScopedStore) {
  const clusters = scope?.clusters ?? null;
  return clusters === null ? {} : { templates: { some: { clusterId: { in: [...clusters] } } } };
}

/** Lists the families visible to the caller, sorted by name and optionally filtered by name or ID. */
export async function listVisibleFamilies(
  store: ScopedStore,
  { name, ids }: { readonly name?: string; readonly ids?: readonly number[] } = {},
): Promise<FamilyView[]> {
  const clusters = store.scope?.clusters ?? null;
  const visible = visibleVersionFilter(store);
  const rows = await store.prisma.family.findMany({
    where: {
      name,
      id: ids && { in: [...ids] },
      dormant: false,
      ...(clusters === null ? {} : { versions: { some: visible } }),
    },
    orderBy: { name: 'asc' },
    include: { channels: { orderBy: { name: 'asc' } } },
  });
  const pointedTo = rows.flatMap(({ channels }) => channels.flatMap(({ versionId }) => versionId ?? []));
  const versions = await store.prisma.familyVersion.findMany({
    where: { id: { in: pointedTo }, ...visible },
    select: { id: true, name: true },
  });
  const nameOf = new Map(versions.map((version) => [version.id, version.name]));
  const tagErrors = await readTagErrors(store, name);
  const parsed = rows.map((row) => ({ ...row, spec: parseStoredFamily(row.spec) }));
  return parsed.map(({ id, name: familyName, fromFile, spec, warnings, channels }) => ({
    id,
    name: familyName,
    fromFile,
    spec,
    // Warnings can mention any cluster, so they are hidden from callers with restricted access.
    warnings:
      clusters === null
        ? [
            ...parseFamilyWarnings(warnings).map(({ message }) => message),
            ...(tagErrors.get(familyName) ?? []),
          ]
        : [],
    channels: channels.map(({ name: channel, versionId, movedAt }) => ({
      family: familyName,
      name: channel,
      version: (versionId === null ? undefined : nameOf.get(versionId)) ?? null,
      alias: new Map(Object.entries(spec.aliases)).get(channel) ?? null,
      movedAt,
    })),
  }));
}

/** Maximum number of tag errors to report. Further errors usually repeat the same problem. */
const maxTagErrors = 20;

/** Reads tag sync errors, grouped by family name. */
async function readTagErrors(
  { prisma }: ScopedStore,
  family: string | undefined,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const records = await prisma.appliedTags.findMany({
    where: { family: family ?? { not: null }, errorMessage: { not: null } },
    orderBy: [{ clusterId: 'asc' }, { vmid: 'asc' }],
    take: maxTagErrors,
  });
  const byFamily = Map.groupBy(records, (note) => note.family ?? '');
  return new Map(
    [...byFamily].map(([name, found]) => [name, found.flatMap(({ errorMessage }) => errorMessage ?? [])]),
  );
}

const warningSchema = z.union([
  z.object({ about: z.string(), message: z.string() }),
  // Earlier releases stored only the message.
  z.string().transform((message) => ({ about: null, message })),
]);

/** Parses `Family.warnings`. */
export function parseFamilyWarnings(json: string): FamilyWarning[] {
  return z.array(warningSchema).parse(JSON.parse(json));
}

/** Lists the versions that are visible to the caller, family by family, newest first. */
export async function listVisibleVersions(
  store: ScopedStore,
  ...families: readonly Pick<FamilyView, 'id' | 'spec'>[]
): Promise<VersionView[]> {
  const rows = await store.prisma.familyVersion.findMany({
    where: { familyId: { in: families.map(({ id }) => id) }, ...visibleVersionFilter(store) },
    include: {
      templates: { where: { isReplica: false, state: { not: 'MISSING' } }, select: { id: true }, take: 1 },
      clones: { orderBy: [{ clusterId: 'asc' }, { vmid: 'asc' }] },
    },
  });
  const byFamily = Map.groupBy(rows, ({ familyId }) => familyId);
  return [...new Map(families.map(({ id, spec }) => [id, spec]))].flatMap(([id, spec]) =>
    (byFamily.get(id) ?? [])
      .map(({ templates, ...version }) => ({
        ...version,
        family: spec.name,
        hasOriginal: templates.length > 0,
      }))
      .sort((a, b) => compareVersions(spec.version.order, b.name, a.name)),
  );
}

const maxMoves = 100;

/**
 * Reads the recent channel moves of each family, newest first, by family ID. The result is empty unless the caller
 * can access all clusters.
 */
export async function listVisibleChannelMoves(
  store: ScopedStore,
  familyIds: readonly number[],
): Promise<Map<number, ChannelMove[]>> {
  if ((store.scope?.clusters ?? null) !== null) return new Map();
  const families = await store.prisma.family.findMany({
    where: { id: { in: [...familyIds] } },
    select: { id: true, moves: { orderBy: { id: 'desc' }, take: maxMoves } },
  });
  return new Map(families.map(({ id, moves }) => [id, moves]));
}
