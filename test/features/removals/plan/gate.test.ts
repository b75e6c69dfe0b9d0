import { describe, expect, test } from 'vitest';
import { findGateBlockers, findRoutineRemovals } from '../../../../src/features/removals/plan/gate.ts';
import type {
  CandidateVersion,
  RemovalCandidate,
} from '../../../../src/features/removals/plan/keep-rules.ts';
import type { GateBlockerCode } from '../../../../src/features/replication/index.ts';
import type { DependentCode } from '../../../../src/guests/index.ts';

type Change = Partial<Omit<RemovalCandidate, 'version'>> & { version?: Partial<CandidateVersion> | null };

/** Builds a replica that routine retention removes. `version: null` puts it outside all families. */
function buildCandidate({ version, ...change }: Change = {}): RemovalCandidate {
  const routine: CandidateVersion = {
    family: 'debian',
    name: '1',
    isRetired: true,
    revokedBy: undefined,
    wasKeptByRules: true,
    isRetiredByOperator: false,
    missingSuccessors: 0,
    gracePeriod: 'NONE',
  };
  return {
    vmid: 100,
    node: 'pve1',
    cause: 'RETIRED',
    build: 'a',
    version: version === null ? undefined : { ...routine, ...version },
    integrity: 'VERIFIED',
    isReplacedBySameBuild: false,
    isLastCopy: false,
    channels: [],
    formerChannels: [],
    unknownTags: [],
    predatesDatabaseLoss: false,
    previousDecision: undefined,
    ...change,
  };
}

const findBlocker = (change: Change) => findGateBlockers([buildCandidate(change)]).get(100);

/** The reasons that the gate gives. A new reason fails to compile until it has a row in `blockers`. */
type HoldCode = Exclude<GateBlockerCode, DependentCode>;

const blockers: Record<HoldCode, { needsApproval: boolean; cases: [Change, ...Change[]] }> = {
  PREVIOUS_IMAGE_PENDING: {
    needsApproval: false,
    cases: [
      { lacksPreviousImage: true, isLastCopy: true, isOriginalDeleted: true },
      { cause: 'ORPHANED', version: null, lacksPreviousImage: true },
      { cause: 'REPLACED', lacksPreviousImage: true, mayBeNewer: true, previousDecision: 'APPROVED' },
      { cause: 'REPLACED', version: null, lacksPreviousImage: true },
      { cause: 'REPLACED', version: null, lacksPreviousImage: true, isReplacedBySameBuild: true },
    ],
  },
  UNVERIFIED: {
    needsApproval: false,
    cases: [
      { integrity: 'UNVERIFIED' },
      { integrity: 'UNVERIFIED', cause: 'REPLACED', isReplacedBySameBuild: true },
    ],
  },
  COPY_MODIFIED: {
    needsApproval: false,
    cases: [
      { integrity: 'MODIFIED' },
      { integrity: 'MODIFIED', cause: 'REPLACED', isReplacedBySameBuild: true },
    ],
  },
  STILL_WANTED: {
    needsApproval: false,
    cases: [
      { channels: ['debian@stable'] },
      { channels: ['debian@stable'], cause: 'ORPHANED' },
      { version: { isRetired: false } },
      { version: null },
      { isKeptImage: true, cause: 'EXPIRED', version: null },
      { alias: 'debian' },
      { alias: 'debian', cause: 'ORPHANED', version: null },
      { alias: 'debian', cause: 'REPLACED', isReplacedBySameBuild: true },
    ],
  },
  UNKNOWN_CHANNEL_TAG: {
    needsApproval: false,
    cases: [{ unknownTags: ['channel-qa'] }, { unknownTags: ['channel-qa'], cause: 'REPLACED' }],
  },
  SUCCESSOR_NOT_READY: { needsApproval: false, cases: [{ version: { missingSuccessors: 1 } }] },
  IN_GRACE_PERIOD: {
    needsApproval: false,
    cases: [{ isLastCopy: true, version: { gracePeriod: 'RUNNING' } }],
  },
  LAST_COPY: {
    needsApproval: false,
    cases: [
      { isLastCopy: true },
      { isLastCopy: true, isOriginalDeleted: true, version: { revokedBy: 'ADMIN', missingSuccessors: 1 } },
    ],
  },
  MAY_BE_NEWER: { needsApproval: true, cases: [{ cause: 'REPLACED', mayBeNewer: true }] },
  DATABASE_RECOVERED: {
    needsApproval: true,
    cases: [{ predatesDatabaseLoss: true }, { predatesDatabaseLoss: true, cause: 'REPLACED' }],
  },
  RULES_CHANGED: {
    needsApproval: true,
    cases: [{ version: { wasKeptByRules: false } }, { formerChannels: ['old@stable'], cause: 'REPLACED' }],
  },
  REVOKED_BY_OPERATOR: {
    needsApproval: true,
    cases: [
      { version: { revokedBy: 'OPERATOR' } },
      { version: { revokedBy: 'OPERATOR', missingSuccessors: 1 } },
    ],
  },
  RETIRED_BY_OPERATOR: {
    needsApproval: true,
    cases: [
      { version: { isRetiredByOperator: true } },
      { version: { isRetiredByOperator: true }, cause: 'RETIRED_ORIGINAL', previousDecision: 'ALLOWED' },
    ],
  },
  MANY_BUILDS: { needsApproval: true, cases: [{ previousDecision: 'MANY_BUILDS' }] },
};

describe.each(Object.entries(blockers))('%s', (code, { needsApproval, cases }) => {
  test.each(cases)('holds %j', (change) => {
    expect(findBlocker(change)).toMatchObject({ code, needsApproval });
    expect(findBlocker({ ...change, previousDecision: 'APPROVED' })?.code).toBe(
      needsApproval ? undefined : code,
    );
  });
});

test.each<Change>([
  {},
  { cause: 'REPLACED', isReplacedBySameBuild: true, channels: ['debian@stable'], predatesDatabaseLoss: true },
  { cause: 'REPLACED', isLastCopy: true, version: { isRetired: false, revokedBy: 'OPERATOR' } },
  { cause: 'ORPHANED', isLastCopy: true, version: null },
  {
    cause: 'EXPIRED',
    channels: ['debian@stable'],
    formerChannels: ['old@stable'],
    predatesDatabaseLoss: true,
  },
  { cause: 'RETIRED_ORIGINAL', isLastCopy: true },
  { isLastCopy: true, version: { gracePeriod: 'ENDED' } },
  { version: { revokedBy: 'ADMIN', missingSuccessors: 1, isRetiredByOperator: true } },
])('the gate passes %j', (change) => {
  expect(findBlocker(change)).toBeUndefined();
});

test.each<[string, Change, number[]]>([
  ['a third build', {}, [100, 101, 102]],
  ['a third build that lacks its previous image', { lacksPreviousImage: true }, [100, 101, 102]],
  ['another copy of one of them', { build: 'a' }, []],
  ['a build of another family', { version: { family: 'ubuntu' } }, []],
  ['a replaced replica', { cause: 'REPLACED' }, []],
  ['a build that passed the gate earlier', { previousDecision: 'ALLOWED' }, []],
  ['a build that is kept anyway', { integrity: 'UNVERIFIED' }, []],
  ['a build that needs approval anyway', { predatesDatabaseLoss: true }, []],
])('MANY_BUILDS for two builds and %s', (_name, third, vmids) => {
  const changes = [{}, { vmid: 101, build: 'b' }, { vmid: 102, build: 'c', ...third }];
  const found = [...findGateBlockers(changes.map((change) => buildCandidate(change)))];
  expect(found.flatMap(([vmid, { code }]) => (code === 'MANY_BUILDS' ? vmid : []))).toEqual(vmids);
});

test('the last copies of a retired version go if someone has deleted its original, and newer versions are usable', () => {
  const orphan = { isLastCopy: true, isOriginalDeleted: true };
  expect(findBlocker(orphan)).toBeUndefined();
  expect(findBlocker({ ...orphan, version: { missingSuccessors: 1 } })?.code).toBe('SUCCESSOR_NOT_READY');
});

test('an approval comes before the choice of a previous image, and that wait is routine', () => {
  expect(findBlocker({ lacksPreviousImage: true, mayBeNewer: true })?.code).toBe('MAY_BE_NEWER');
  expect([...findRoutineRemovals([buildCandidate({ lacksPreviousImage: true })])]).toEqual([100]);
});

test('a new copy of a build that passed the gate earlier does not count towards MANY_BUILDS', () => {
  const changes: Change[] = [{}, { build: 'b' }, { build: 'c' }, { build: 'c', previousDecision: 'ALLOWED' }];
  expect(findGateBlockers(changes.map((change, vmid) => buildCandidate({ ...change, vmid }))).size).toBe(0);
});

test.each([
  [{ isLastCopy: true, unknownTags: ['channel-stable'] }, undefined],
  [{ integrity: 'UNVERIFIED' as const }, 'UNVERIFIED'],
  [{ channels: ['other@stable'] }, 'STILL_WANTED'],
  [{ predatesDatabaseLoss: true }, 'DATABASE_RECOVERED'],
])('a build that was discarded with its family and has %o is held as %s', (change, code) => {
  expect(findBlocker({ version: null, isDiscarded: true, ...change })?.code).toBe(code);
});
