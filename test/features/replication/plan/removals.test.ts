import assert from 'node:assert';
import { expect, test } from 'vitest';
import { buildClusterModel } from '../../../../src/features/replication/plan/cluster-model.ts';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import {
  deferRemovals,
  planOriginalRemovals,
  planReplicaRemovals,
} from '../../../../src/features/replication/plan/removals.ts';
import { toRemoveStepSpec } from '../../../../src/guests/index.ts';
import { cluster, input, row, template } from './support/observed.ts';

/** Builds original 100 on pve1 with the current replicas 200 and 201 on pve2. Nothing is due for removal. */
function arrange(changes: Change[]): Situation {
  const original = template({ vmid: 100, node: 'pve1' });
  const marker = { generation: original.details?.generation };
  const given = input(
    cluster(original, ...[200, 201].map((vmid) => template({ vmid, node: 'pve2', marker }))),
  );
  const model = buildClusterModel(given);
  const [source, replica, sibling] = [...model.sources, ...[...model.replicas.values()].flat()];
  assert(source && replica && sibling);
  const situation = { input: given, model, source, replica, sibling };
  for (const change of changes) change(situation);
  return situation;
}

type Context = Parameters<typeof planOriginalRemovals>[0];
type Role = 'source' | 'replica' | 'sibling';
type Template = Context['model']['sources'][number];
type Situation = Context & Record<Role, Template>;
type Change = (situation: Situation) => unknown;

const given =
  (change: Partial<Context['input']>): Change =>
  (situation) =>
    Object.assign(situation.input, change);
const policy =
  (change: object): Change =>
  (situation) =>
    Object.assign(situation.input.policy, change);
const set =
  (role: Role, change: Partial<Template>): Change =>
  (situation) =>
    Object.assign(situation[role], change);
const lineage =
  (role: Role, change: Partial<Template['lineage']>): Change =>
  (situation) =>
    Object.assign(situation[role].lineage, change);
const offline: Change = ({ model }) => Object.assign(model, { nodes: [] });
const busy: Change = ({ model }) =>
  model.running.set('100/pve2', { kind: 'REPLICA', sourceVmid: 100, targetNode: 'pve2', vmid: null });
const aliases = (ownNode: number) =>
  given({ aliases: new Map([[100, { count: 1, ownNode, everyNode: false }]]) });
const besideSource: Change = ({ source }) =>
  Object.assign(source, { node: 'pve2', observed: { ...source.observed, node: 'pve2' } });
const withoutSource: Change = ({ model }) => Object.assign(model, { sources: [] });
const gone: Change = ({ model }) => Object.assign(model, { gone: new Set([100]) });
const scannedSource =
  (change: object): Change =>
  (situation) =>
    Object.assign(situation.input.observation.templates[0] ?? {}, change);
const sourceAsVm =
  (name: string, builtAt?: number): Change =>
  (situation) => {
    situation.input.rows = [row(100, { builtAt: new Date(1) })];
    situation.input.observation.guests = [
      { vmid: 100, kind: 'qemu', node: 'pve1', running: false, tags: [], name, builtAt },
    ];
  };

const retired = given({ retired: new Set([100]) });
const outdated = lineage('replica', { sourceGeneration: 'earlier' });
const removeOrphans = policy({ orphans: 'remove' });
const orphaned = [removeOrphans, withoutSource, gone];
const reused = [removeOrphans, lineage('replica', { sourceReused: true })];
const spare = [aliases(0), besideSource];
const holders = (...vmids: number[]) => given({ aliasHolders: new Set(vmids) });
const origin = { clusterId: 'main', vmid: 9000, at: 0 };
const asSource: Change = ({ model, replica }) =>
  Object.assign(model, { sources: [replica], replicas: new Map() });
const linkCopy = [asSource, lineage('replica', { origin })];
const retiredCopy = given({ retired: new Set([200]) });

function select(changes: Change[]) {
  const { now, later } = planReplicaRemovals(arrange(changes), []);
  return [...now, ...later].filter(({ vmid }) => vmid === 200);
}

test.each<[string, string, ...Change[]]>([
  ['a replica of a retired version', 'RETIRED', retired],
  ['a retired link copy', 'RETIRED', ...linkCopy, retiredCopy],
  ['an outdated replica', 'REPLACED', outdated],
  ['a spare alias holder', 'REPLACED', ...spare],
  ['a second replica whose sibling has the only alias', 'REPLACED', aliases(0), holders(201)],
  ['a second replica without aliases', 'REPLACED', holders(201)],
  ['a replica beside its original', 'REPLACED', besideSource],
  [
    'an orphan of a retired version',
    'RETIRED',
    withoutSource,
    gone,
    given({ retiredOrphans: new Set([200]) }),
  ],
  ['an orphan', 'ORPHANED', ...orphaned],
  ['an orphan whose source VMID a VM has', 'ORPHANED', ...orphaned, sourceAsVm('other', 2)],
  ['an orphan whose source VMID a template has', 'ORPHANED', ...reused],
])('%s is removed as %s, by a step that knows its token', (_name, cause, ...changes) => {
  expect(select(changes).map((removal) => toRemoveStepSpec(removal, 'step'))).toMatchObject([
    { sourceVmid: 100, recipe: { cause, markerToken: 't' } },
  ]);
});

test.each<[string, ...Change[]]>([
  ['a current replica'],
  ['a current link copy', ...linkCopy],
  ['a retired original with a marker', asSource, retiredCopy],
  ['a retired replica without its own marker', retired, lineage('replica', { marked: false })],
  ['a retired replica that was not read', retired, set('replica', { observed: undefined })],
  ['a retired replica on an offline node', retired, offline],
  ['a retired replica that was not requested', retired, given({ request: { nodes: ['pve3'] } })],
  ['a retired replica with a running step', retired, busy],
  ['a replica of a class base', retired, lineage('source', { role: 'class-base' })],
  ['an outdated replica that the policy keeps', outdated, policy({ outdated: 'keep' })],
  ['an outdated replica with a running step', outdated, busy],
  ['a replica with an edited successor', outdated, set('sibling', { integrity: 'MODIFIED' })],
  ['a replica with an outdated successor', outdated, lineage('sibling', { sourceGeneration: 'earlier' })],
  [
    'an alias holder with only its original as successor',
    outdated,
    besideSource,
    aliases(1),
    set('sibling', { integrity: 'MODIFIED' }),
  ],
  ['an alias holder that is needed', ...spare, aliases(1)],
  ['a replica that has the alias in place of its original', ...spare, holders(200)],
  ['a second replica that has not handed over its alias', aliases(0), holders(200, 201)],
  ['a replica beside an edited holder', aliases(0), holders(201), set('sibling', { integrity: 'MODIFIED' })],
  ['an alias holder on another node', aliases(0)],
  ['an alias holder beside a damaged original', ...spare, set('source', { integrity: 'DISK_MISSING' })],
  ['an alias holder of an earlier build', ...spare, outdated, policy({ outdated: 'keep' })],
  ['an alias holder with a running step', ...spare, busy],
  [
    'an outdated replica beside an original that the policy excludes',
    outdated,
    besideSource,
    set('sibling', { integrity: 'MODIFIED' }),
    policy({ templates: { exclude: { vmids: [100] } } }),
  ],
  ['an orphan that the policy keeps', withoutSource, gone],
  ['a replica whose source is not confirmed as gone', removeOrphans, withoutSource],
  ['a replica whose source is listed again', removeOrphans, gone, policy({ outdated: 'keep' })],
  ['an orphan of a class', ...orphaned, lineage('replica', { classId: 1 })],
  ['a replica whose source is a VM of the same name', ...orphaned, sourceAsVm('t100', 2)],
  ['a replica whose source is a renamed VM', ...orphaned, sourceAsVm('other', 1)],
  ['a replica whose source is a VM of unknown age', ...orphaned, sourceAsVm('other')],
  ['a replica of a reused VMID that the policy keeps', ...reused, policy({ orphans: 'keep' })],
  ['a class replica of a reused VMID', ...reused, lineage('replica', { classId: 1 })],
  ['a replica of a reused VMID that was not read', ...reused, scannedSource({ isRead: false })],
  ['a replica of a reused VMID without details', ...reused, scannedSource({ details: undefined })],
])('%s is kept', (_name, ...changes) => {
  expect(select(changes)).toEqual([]);
});

const identity = { name: 't100', generation: 'a', family: 't', version: '1' };
const pending = { ...identity, vmid: 100, tags: '', removeAfter: new Date(0) };
const reason = { code: 'IN_GRACE_PERIOD', message: 'Not yet' } as const;
const due: Change[] = [given({ pendingRemovals: [pending] }), ({ model }) => model.replicas.clear()];

test('an original that is due is removed by a step that knows its identity', () => {
  const steps = planOriginalRemovals(arrange(due)).ready.map((removal) => toRemoveStepSpec(removal, 'step'));
  expect(steps).toMatchObject([{ vmid: 100, recipe: { cause: 'RETIRED_ORIGINAL', original: identity } }]);
});

test.each<[string, Change]>([
  ['is blocked', given({ pendingRemovals: [{ ...pending, blocker: reason }] })],
  ['was renamed', set('source', { name: 'keep' })],
  ['was not read', set('source', { observed: undefined })],
  ['is now a class base', lineage('source', { role: 'class-base' })],
  ['is now a link copy', lineage('source', { origin })],
  ['is on an offline node', offline],
  ['was not requested', given({ request: { vmids: [101] } })],
  ['has a replica', ({ model, replica }) => model.replicas.set('100/pve2', [replica])],
  ['has a class base', ({ model, replica }) => model.sources.push(replica)],
])('an original that %s is kept', (_name, change) => {
  expect(planOriginalRemovals(arrange([...due, change])).ready).toEqual([]);
});

test.each([
  [true, [100, 200]],
  [false, []],
])('with quorum %s, the plan removes %j', (quorate, vmids) => {
  const templates = [
    template({ vmid: 100, node: 'pve1' }),
    template({ vmid: 200, node: 'pve2', marker: { source: 101 } }),
  ];
  const observation = { ...cluster(...templates), quorate, gone: [101] };
  const plan = planReplication(
    input(observation, { pendingRemovals: [pending], policy: { orphans: 'remove' } }),
  );
  expect(new Set(plan.removals.map(({ vmid }) => vmid))).toEqual(new Set(vmids));
});

test('a removal that the gate holds leaves the plan', () => {
  const plan = planReplication(arrange([retired]).input);
  expect(deferRemovals({ ...plan, laterRemovals: plan.removals }, new Map([[200, reason]]))).toMatchObject({
    removals: [{ vmid: 201 }],
    laterRemovals: [{ vmid: 201 }],
  });
});
