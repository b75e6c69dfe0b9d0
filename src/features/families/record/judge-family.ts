import { compareTexts } from '../../../lib/compare-texts.ts';
import type { Assignment } from '../rules/assign-originals.ts';
import { isValidVersion } from '../rules/compare-versions.ts';
import type { FamilySpec } from '../rules/family-spec.ts';
import { findLatest, latestChannel } from '../rules/find-latest.ts';
import { findRetired } from '../rules/find-retired.ts';
import { findPatternFault } from '../rules/version-pattern.ts';
import type { VersionFacts } from '../rules/version-state.ts';
import type { Coverage } from './read-coverage.ts';
import type { KnownFamily } from './read-families.ts';
import type { KnownOriginal } from './read-originals.ts';

/** A version as it is to be written. */
export interface JudgedVersion extends VersionFacts {
  /** Undefined: it has no row yet. */
  readonly id: number | undefined;
}

/** What a family is to be after a scan. */
export interface JudgedFamily {
  readonly family: KnownFamily;
  readonly versions: readonly JudgedVersion[];
  /** The version that `latest` points to. */
  readonly latest: string | undefined;
  readonly remarks: readonly string[];
}

interface JudgeInput {
  readonly members: readonly Assignment<KnownOriginal>[];
  readonly coverage: Coverage;
  /** Epoch milliseconds. */
  readonly now: number;
}

/** So many sentences are kept of a family; the others say the same of other originals. */
const mostRemarks = 20;

/** Works out what a family is by the originals that belong to it. */
export function judgeFamily(family: KnownFamily, { members, coverage, now }: JudgeInput): JudgedFamily {
  const { spec, channels } = family;
  const versions = listVersions(family, { members, coverage, now });
  const nameOf = (id: number | null) => family.versions.find((version) => version.id === id)?.name;
  const current = nameOf(channels.find(({ name }) => name === latestChannel)?.versionId ?? null);
  const search = { family: spec, current, now };
  // Before `latest` has no version at all it gets one back that retention had given up.
  const latest =
    findLatest({ ...search, versions }) ??
    findLatest({ ...search, versions: versions.map((version) => ({ ...version, retiredAt: null })) });
  const byHand = channels.flatMap(({ name, versionId }) =>
    name === latestChannel ? [] : (nameOf(versionId) ?? []),
  );
  const pointedTo = new Set([...byHand, ...(latest === undefined ? [] : [latest])]);
  const retired = findRetired({ family: spec, versions, pointedTo, now });
  return {
    family,
    latest,
    versions: versions
      .map((version): JudgedVersion => {
        const retiredAt = retired.has(version.name) ? (version.retiredAt ?? new Date(now)) : null;
        return { ...version, retiredAt };
      })
      // A revocation is remembered: the version may come back.
      .filter(({ isThere, name, revokedFrom }) => isThere || revokedFrom !== null || pointedTo.has(name)),
    remarks: [
      ...describeInvalidPattern(spec),
      ...members.flatMap((member) => describeFault(member, spec)),
    ].slice(0, mostRemarks),
  };
}

function listVersions(
  family: KnownFamily,
  { members, coverage, now }: JudgeInput,
): (VersionFacts & { readonly id: number | undefined })[] {
  const originals = Map.groupBy(
    members.filter(({ version }) => version !== undefined),
    ({ version }) => version ?? '',
  );
  const known = new Map(family.versions.map((version) => [version.name, version]));
  const names = [...new Set([...known.keys(), ...[...originals.keys()].toSorted(compareTexts)])];
  return names.map((name) => {
    const ids = originals.get(name)?.map(({ original }) => original.id) ?? [];
    const before = known.get(name);
    const readySince = judgeReady(ids, coverage, before?.readySince ?? null);
    return {
      id: before?.id,
      name,
      appearedAt: before?.appearedAt ?? new Date(now),
      readySince: readySince === 'NOW' ? new Date(now) : readySince,
      retiredAt: before?.retiredAt ?? null,
      revokedFrom: before?.revokedFrom ?? null,
      isThere: ids.length > 0,
    };
  });
}

/** Where nobody knows, it stays as it was. */
function judgeReady(
  ids: readonly number[],
  { lacking, unknown }: Coverage,
  before: Date | null,
): Date | null | 'NOW' {
  if (ids.length === 0 || ids.some((id) => lacking.has(id))) return null;
  return before ?? (ids.some((id) => unknown.has(id)) ? null : 'NOW');
}

function describeInvalidPattern({ version: { from, pattern = '' } }: FamilySpec): string[] {
  const error = from === 'CREATED' ? undefined : findPatternFault(pattern);
  if (error === undefined) return [];
  return [
    `version.pattern ${error}. The family has no versions and retires nothing until the pattern is corrected`,
  ];
}

function describeFault(
  { original, family, version, others }: Assignment<KnownOriginal>,
  { version: { order } }: FamilySpec,
): string[] {
  const name = `${original.name} (${original.vmid} in ${original.clusterId})`;
  const claimed =
    others.length === 0 ? [] : [`${name} is claimed by ${others.join(', ')} as well; ${family} keeps it`];
  if (version === undefined) return [...claimed, `${name} has no version that its pattern finds`];
  if (isValidVersion(order, version)) return claimed;
  return [
    ...claimed,
    `${name} has no version in ${order} format: "${version}" is never retired and latest does not move to it. Correct the version, version.pattern or version.order`,
  ];
}
