/** Formats the source of a family, its builds and the result of a source check. */
import { graphql, type ResultOf } from '../../api/graphql.ts';
import { listReasonHints } from '../../flag-hints.ts';
import { formatEnum, formatRelative, formatState, pluralize } from '../../output/format.ts';
import { createTable, toDateCell } from '../../output/table.ts';
import { createNote, describeCommands, styled, type Text } from '../../output/text.ts';
import type { Block } from '../../output/writer.ts';
import { describeRunError } from '../replication/run-view.ts';

const imageFields = graphql(`
  fragment ImageFields on CloudImage {
    url
    digest
    upstreamVersion
    publishedAt
    verification
    keyFingerprint
  }
`);

export const sourceFields = graphql(`
  fragment SourceFields on FamilySource {
    image
    clusterId
    publishedAt
    isStale
    lastRun {
      databaseId
      status
      outcome
      stepsTotal
      errorCode
      errorMessage
      createdAt
      finishedAt
    }
  }
`);

export const buildFields = graphql(
  `
    fragment BuildFields on ImageBuild {
      version
      state
      phase
      runId
      recipeHash
      bootTest
      errorCode
      errorMessage
      startedAt
      image {
        ...ImageFields
      }
    }
  `,
  [imageFields],
);

export const checkFields = graphql(
  `
    fragment CheckFields on FamilySourceCheck {
      action
      version
      reasonCode
      reason
      node
      storage
      importStorage
      image {
        ...ImageFields
      }
      preconditions {
        code
        isBlocking
        message
        commands
      }
    }
  `,
  [imageFields],
);

type ImageView = ResultOf<typeof imageFields>;
type SourceView = ResultOf<typeof sourceFields>;
type BuildView = ResultOf<typeof buildFields>;
type CheckView = ResultOf<typeof checkFields>;

const labelWidth = 12;

/** Formats a labelled value that wraps. */
function describeField(label: string, value: string): Block {
  return createNote(`  ${label}`.padEnd(labelWidth), value);
}

/** Formats a labelled value that stays on one line, so that users can copy it. */
function describeLiteral(label: string, value: string): Block {
  return `${`  ${label}`.padEnd(labelWidth)} ${value}`;
}

function describeImage({ url, digest, verification, keyFingerprint }: ImageView): Block[] {
  const methods = {
    SIGNATURE: `signature of key ${keyFingerprint}`,
    CHECKSUM: "publisher's checksum (not signed)",
    PINNED_DIGEST: "digest in the family's definition",
  };
  return [
    describeLiteral('image', url),
    describeLiteral('digest', digest),
    describeField('verified', methods[verification]),
  ];
}

/** Formats the age of the `latest` version's image, such as `12 days` or `95 days (stale)`. */
export function formatImageAge({ publishedAt, isStale }: SourceView, now: number): string | null {
  if (publishedAt === null) return null;
  const days = Math.max(0, Math.floor((now - Date.parse(publishedAt)) / 86_400_000));
  return `${pluralize(days, 'day')}${isStale ? ' (stale)' : ''}`;
}

/** Formats the time and result of the last check for a new image, such as `2h ago: no new image`. */
export function formatLastCheck({ lastRun }: SourceView, now: number): string {
  if (lastRun === null) return 'never';
  const { status, outcome, stepsTotal, finishedAt } = lastRun;
  if (outcome === null || finishedAt === null) return stepsTotal > 0 ? 'building' : formatEnum(status);
  const success = stepsTotal > 0 ? 'built' : 'no new image';
  return `${formatRelative(new Date(finishedAt), now)}: ${outcome === 'SUCCEEDED' ? success : formatEnum(outcome)}`;
}

export function describeSource(source: SourceView, now: number): Block[] {
  const { image, clusterId, lastRun } = source;
  const age = formatImageAge(source, now);
  return [
    [styled('bold', 'Source')],
    describeLiteral('image', image),
    describeField('cluster', clusterId),
    ...(age === null ? [] : [describeField('image age', age)]),
    describeField(
      'last check',
      formatLastCheck(source, now) + (lastRun ? ` (run ${lastRun.databaseId})` : ''),
    ),
    // If the run has a step, its build shows the error.
    ...(lastRun?.stepsTotal === 0 ? describeRunError(lastRun) : []),
    ...(lastRun?.stepsTotal === 0 && lastRun.outcome === 'FAILED'
      ? ['To see the fix, run: template-hub family check']
      : []),
  ];
}

const maxShownBuilds = 5;

/** Formats the most recent builds, with their errors and warnings. `builds` is sorted newest first. */
export function describeBuilds(builds: readonly BuildView[]): Block[] {
  const shown = builds.slice(0, maxShownBuilds);
  if (shown.length === 0) return [];
  const rows = shown.map(({ version, state, phase, image, runId, startedAt }) => [
    version,
    formatState(phase ?? state),
    image.upstreamVersion,
    runId,
    toDateCell(startedAt),
  ]);
  return [
    '',
    createTable(['build', 'state', 'upstream', 'run', 'started'], rows),
    ...shown.flatMap(({ version, state, errorMessage }) =>
      errorMessage === null ? [] : createNote(chooseMark(state === 'FAILED'), `${version}: ${errorMessage}`),
    ),
  ];
}

function chooseMark(isFailure: boolean): Text {
  return isFailure ? styled('red', '✗') : styled('yellow', '!');
}

export function describeProvenance({ version, image, recipeHash, bootTest }: BuildView): Block[] {
  return [
    '',
    [styled('bold', `Version ${version}`)],
    ...describeImage(image),
    describeField('recipe', recipeHash),
    describeField('boot test', formatEnum(bootTest ?? 'UNKNOWN')),
  ];
}

/** Formats a source check. Commands are never wrapped or truncated, so that users can copy them. */
export function describeCheck(title: string, check: CheckView): Block[] {
  const { image, action, version, reasonCode, reason, node, storage, importStorage, preconditions } = check;
  const actions = {
    BUILD: 'build a new version',
    UP_TO_DATE: `none, because version ${version} is up to date`,
    REVOKED: `none until the next image, because version ${version} was revoked`,
    BLOCKED: 'none, because the build is blocked',
  };
  const isPrecondition = preconditions.some(({ code }) => code === reasonCode);
  const location = `node ${node}, storage ${storage}, import storage ${importStorage}`;
  return [
    [styled('bold', title)],
    ...(image ? describeImage(image) : []),
    ...(image?.publishedAt ? [describeField('published', image.publishedAt.slice(0, 10))] : []),
    describeField('action', actions[action]),
    ...(node === null ? [] : [describeField('builds on', location)]),
    ...(reason === null || isPrecondition ? [] : [createNote(chooseMark(true), reason)]),
    ...listReasonHints([check]),
    ...preconditions.flatMap(({ isBlocking, message, commands }) => [
      createNote(chooseMark(isBlocking), message),
      ...describeCommands(commands),
    ]),
  ];
}
