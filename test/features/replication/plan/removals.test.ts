import { expect, test } from 'vitest';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import { deferRemovals } from '../../../../src/features/replication/plan/removals.ts';
import type { Plan } from '../../../../src/features/replication/plan/types.ts';
import { toRemoveStepSpec } from '../../../../src/guests/index.ts';
import type { Marker } from '../../../../src/inventory/lineage/marker.ts';
import type { ObservedTemplate, TemplateDetails } from '../../../../src/inventory/observation.ts';
import { cluster, node, row, template } from './support/observed.ts';
import { toPlanInput, withAlias, type PlanCase } from './support/plan-case.ts';

const original = template({ vmid: 100, node: 'pve1' });
const generation = original.details?.generation;
const vmids = { source: 100, replica: 200, sibling: 201 };

type Role = keyof typeof vmids;
type Change = (given: PlanCase) => PlanCase;

/** Plans for original 100 on pve1 with the current replicas 200 and 201 on pve2, of which only 201 is surplus. */
function plan(changes: Change[]): Plan {
  const replicas = [200, 201].map((vmid) => template({ vmid, node: 'pve2', marker: { generation } }));
  const start: PlanCase = {
    observation: cluster(original, ...replicas),
    policy: { nodes: { exclude: ['pve3'] } },
  };
  return planReplication(toPlanInput(changes.reduce((given, change) => change(given), start)));
}

const given =
  (change: Partial<PlanCase>): Change =>
  (before) => ({ ...before, ...change });
const policy =
  (change: PlanCase['policy']): Change =>
  (before) => ({ ...before, policy: { ...before.policy, ...change } });
const scanned =
  (change: Partial<PlanCase['observation']>): Change =>
  (before) => ({ ...before, observation: { ...before.observation, ...change } });
const stored =
  (...rows: ReturnType<typeof row>[]): Change =>
  (before) => ({ ...before, rows: [...(before.rows ?? []), ...rows] });
const edit =
  (role: Role, change: (found: ObservedTemplate) => ObservedTemplate | []): Change =>
  (before) => {
    const templates = before.observation.templates.flatMap((found) =>
      found.vmid === vmids[role] ? change(found) : found,
    );
    return scanned({ templates })(before);
  };
const set = (role: Role, change: Partial<ObservedTemplate>) =>
  edit(role, (found) => ({ ...found, ...change }));
const details = (role: Role, change: Partial<TemplateDetails>) =>
  edit(role, (found) => ({ ...found, details: found.details && { ...found.details, ...change } }));
const marker = (role: Role, change: Partial<Marker>) =>
  details(role, {
    marker: {
      kind: 'replica',
      vmid: vmids[role],
      source: 100,
      generation: generation ?? '',
      token: 't',
      ...change,
    },
  });
const without = (role: Role) => edit(role, () => []);
const edited = (role: Role) => details(role, { settings: { cores: '99' } });
const sourceAsVm =
  (name: string, builtAt?: number): Change =>
  (before) =>
    scanned({ guests: [{ vmid: 100, kind: 'qemu', node: 'pve1', running: false, tags: [], name, builtAt }] })(
      stored(row(100, { builtAt: new Date(1) }))(before),
    );

const offline = scanned({ nodes: ['pve1', 'pve2'].map((name) => node(name, { state: 'OFFLINE' })) });
const busy = given({ running: [{ sourceVmid: 100, targetNode: 'pve2', vmid: null }] });
const besideSource = set('source', { node: 'pve2' });
const gone = scanned({ gone: [100] });
const retired = given({ retired: new Set([100]) });
const retiredCopy = given({ retired: new Set([200]) });
const earlier = { generation: 'e'.repeat(16) };
const outdated = marker('replica', earlier);
const removeOrphans = policy({ orphans: 'remove' });
const orphaned = [removeOrphans, without('source'), gone];
const other = template({
  vmid: 100,
  node: 'pve1',
  name: 'other',
  config: { scsi0: 'local:100/base-100-disk-0.raw,size=1G' },
});
const reused = [removeOrphans, edit('source', () => other)];
const alias = given({ family: withAlias('stable') });
const spare = [given({ family: withAlias('stable', 2) }), besideSource];
const holds = (role: Role) => details(role, { assignedName: 'stable' });
const transfer = { from: 'north', to: 'lab', via: 1, at: 0 };
const linkCopy = [marker('replica', { kind: 'link-copy', transfer }), set('replica', { name: 'remote' })];
const classBase = marker('source', { kind: 'class-base', source: 50, classId: 1 });

function select(changes: Change[]) {
  const { removals, laterRemovals } = plan(changes);
  return [...removals, ...laterRemovals].filter(({ vmid }) => vmid === 200);
}

test.each<[string, string, ...Change[]]>([
  ['a replica of a retired version', 'RETIRED', retired],
  ['a retired link copy', 'RETIRED', ...linkCopy, retiredCopy],
  ['an outdated replica', 'REPLACED', outdated],
  ['a replica beside its original, whose version has lost its alias', 'REPLACED', ...spare],
  ['a second replica whose sibling has the only alias', 'REPLACED', alias, holds('sibling')],
  ['a replica beside its original', 'REPLACED', besideSource],
  ['an orphan of a retired version', 'RETIRED', without('source'), gone, retiredCopy],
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
  ['a retired original with a marker', marker('replica', { kind: 'original' }), retiredCopy],
  ['a retired replica without its own marker', retired, marker('replica', { token: 'legacy' })],
  [
    'a retired replica that was not read',
    retired,
    stored(row(200, { isReplica: true, sourceVmid: 100, node: 'pve2' })),
    set('replica', { isRead: false }),
  ],
  ['a retired replica on an offline node', retired, offline],
  ['a retired replica that was not requested', retired, given({ request: { nodes: ['pve3'] } })],
  ['a retired replica with a running step', retired, busy],
  ['a replica of a class base', retired, classBase],
  ['an outdated replica that the policy keeps', outdated, policy({ outdated: 'keep' })],
  ['an outdated replica with a running step', outdated, busy],
  ['a replica with an edited successor', outdated, edited('sibling')],
  [
    'a replica with an outdated successor that cannot be replaced',
    outdated,
    marker('sibling', earlier),
    set('source', { lock: 'backup' }),
  ],
  ['an alias holder with only its original as successor', outdated, besideSource, alias, edited('sibling')],
  ['an alias holder that is needed', besideSource, alias],
  ['a replica that has the alias in place of its original', ...spare, holds('replica')],
  ['a second replica that has not handed over its alias', alias, holds('replica'), holds('sibling')],
  ['a replica beside an edited holder', alias, holds('sibling'), edited('sibling')],
  ['an alias holder on another node', alias],
  ['a replica beside a damaged original', ...spare, details('source', { missingDisks: ['scsi0'] })],
  ['a replica of an earlier build beside its original', ...spare, outdated, policy({ outdated: 'keep' })],
  ['a replica beside its original with a running step', ...spare, busy],
  [
    'an outdated replica beside an original that the policy excludes',
    outdated,
    besideSource,
    edited('sibling'),
    policy({ templates: { exclude: { vmids: [100] } } }),
  ],
  ['an orphan that the policy keeps', without('source'), gone],
  ['a replica whose source is not confirmed as gone', removeOrphans, without('source')],
  ['an orphan of a class', ...orphaned, marker('replica', { classId: 1 })],
  ['a replica whose source is a VM of the same name', ...orphaned, sourceAsVm('t100', 2)],
  ['a replica whose source is a renamed VM', ...orphaned, sourceAsVm('other', 1)],
  ['a replica whose source is a VM of unknown age', ...orphaned, sourceAsVm('other')],
  ['a replica of a reused VMID that the policy keeps', ...reused, policy({ orphans: 'keep' })],
  ['a class replica of a reused VMID', ...reused, marker('replica', { classId: 1 })],
  ['a replica of a reused VMID that was not read', ...reused, set('source', { isRead: false })],
  ['a replica of a reused VMID without details', ...reused, set('source', { details: undefined })],
])('%s is kept', (_name, ...changes) => {
  expect(select(changes)).toEqual([]);
});

const identity = { name: 't100', generation: 'a', family: 't', version: '1' };
const pending = { ...identity, vmid: 100, tags: '', removeAfter: new Date(0) };
const reason = { code: 'IN_GRACE_PERIOD', message: 'Not yet' } as const;
const isPending = [given({ pendingRemovals: [pending] }), without('sibling')];
const due = [...isPending, without('replica')];

test('an original that is due is removed by a step that knows its identity', () => {
  const steps = plan(due).removals.map((removal) => toRemoveStepSpec(removal, 'step'));
  expect(steps).toMatchObject([{ vmid: 100, recipe: { cause: 'RETIRED_ORIGINAL', original: identity } }]);
});

test.each<[string, ...Change[]]>([
  ['is blocked', ...due, given({ pendingRemovals: [{ ...pending, blocker: reason }] })],
  ['was renamed', ...due, set('source', { name: 'keep' })],
  ['was not read', ...due, stored(row(100)), set('source', { isRead: false })],
  ['is now a class base', ...due, classBase],
  ['is now a link copy', ...due, marker('source', { kind: 'link-copy', transfer })],
  ['is on an offline node', ...due, offline],
  ['was not requested', ...due, given({ request: { vmids: [101] } })],
  ['has a replica', ...isPending],
  ['has a class base', ...isPending, marker('replica', { kind: 'class-base', classId: 1 })],
])('an original that %s is kept', (_name, ...changes) => {
  expect(plan(changes).removals).toEqual([]);
});

test.each([
  [true, [100, 200]],
  [false, []],
])('with quorum %s, the plan removes %j', (quorate, expected) => {
  const { removals } = plan([
    ...isPending,
    removeOrphans,
    marker('replica', { source: 101, ...earlier }),
    set('replica', { name: 't101-replica' }),
    scanned({ quorate, gone: [101] }),
  ]);
  expect(new Set(removals.map(({ vmid }) => vmid))).toEqual(new Set(expected));
});

test('a removal that the gate holds leaves the plan', () => {
  const planned = plan([retired]);
  expect(
    deferRemovals({ ...planned, laterRemovals: planned.removals }, new Map([[200, reason]])),
  ).toMatchObject({
    removals: [{ vmid: 201 }],
    laterRemovals: [{ vmid: 201 }],
  });
});
