import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { listSkippedNodes } from '../../../../src/features/classes/plan/base-payload.ts';
import type { BaseOrder } from '../../../../src/features/placements/base-orders.ts';
import type { ReplicationPolicyInput } from '../../../../src/features/placements/policy/policy.ts';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import type { Plan } from '../../../../src/features/replication/plan/types.ts';
import type { ClusterObservation, ObservedTemplate } from '../../../../src/inventory/observation.ts';
import { digestSettings } from '../../../../src/inventory/settings.ts';
import type { TemplateRow } from '../../../../src/inventory/template-rows.ts';
import { propertyRuns } from '../../../support/property-runs.ts';
import { cluster, gibibyte, input, node, row, storage, template } from './support/observed.ts';
import { vary, type CaseInput } from './support/plan-case.ts';
import { planInput } from './support/plan-input.ts';

const vmid = 41_000;
const ofClass = { isReplica: true, isClassTemplate: true, classId: 7 };
const base = template({ vmid, node: 'pve1', name: 'net' });

function addBase(before: CaseInput, added: ObservedTemplate, order: Partial<BaseOrder> = {}): CaseInput {
  const { observation, rows = [] } = before.given;
  return vary(before, {
    observation: { ...observation, templates: [...observation.templates, added] },
    rows: [...rows, row(vmid, { ...ofClass, name: added.name, replicate: true })],
    baseOrders: new Map([[7, { classId: 7, nodes: [], ...order }]]),
  });
}

/** Plans with one copy on pve2. If `change` has an integrity, the copy has other settings than the base. */
function planWithCopy(change: Partial<TemplateRow>, observation: Partial<ClusterObservation> = {}): Plan {
  const config = { scsi0: 'local:502/base-502-disk-0.raw,size=10G', ...(change.integrity && { cores: '9' }) };
  const copy = template({ vmid: 502, node: 'pve2', config });
  const stored = row(502, {
    ...ofClass,
    isBaseCopy: true,
    sourceVmid: vmid,
    sourceGeneration: base.details?.generation,
    settingsBaseline: digestSettings(copy.details?.settings ?? {}),
    ...change,
  });
  const given = input({ ...cluster(copy), ...observation }, { rows: [stored] });
  return planReplication(addBase(given, base, { nodes: ['pve2'] }));
}

test.each<[string, Partial<BaseOrder>, ReplicationPolicyInput, string[]]>([
  ['every node by default', {}, {}, ['pve2', 'pve3']],
  ['every node, whichever originals the policy selects', {}, { mode: 'SELECTED' }, ['pve2', 'pve3']],
  ['no node that the policy excludes', {}, { nodes: { exclude: ['pve3'] } }, ['pve2']],
  ["the class's nodes, even if excluded", { nodes: ['pve3'] }, { nodes: { exclude: ['pve3'] } }, ['pve3']],
  ["the class's storage", { storage: 'thin' }, { storage: { '*': 'san' } }, ['pve2 thin', 'pve3 thin']],
  [
    "the policy's storage if the class's is gone",
    { storage: 'gone' },
    { storage: { '*': 'thin' } },
    ['pve2 thin', 'pve3 thin'],
  ],
  ['one node if the storage is shared', { storage: 'san' }, {}, ['pve2 san']],
])('a base is copied to %s', (_title, order, policy, expected) => {
  const { steps } = planReplication(addBase(input(cluster(), { policy }), base, order));
  expect(steps.map(({ targetNode, targetStorage = '' }) => `${targetNode} ${targetStorage}`.trim())).toEqual(
    expected,
  );
});

test("a copy has the class's pool and VMIDs, and neither the policy's name nor its tags", () => {
  const policy = { namePattern: '<name>', tags: { add: ['public'] }, pool: 'public' };
  const order = { pool: 'course', vmidRange: { first: 500, last: 599 } };
  const { steps } = planReplication(addBase(input(cluster(), { policy }), base, order));
  expect(steps[0]).toMatchObject({ ...order, classId: 7, name: 'net-replica', tags: [] });
});

test("a copy does not take the name of an original's replicas", () => {
  const given = input(cluster(), { rows: [row(200, { name: 'net-replica', state: 'MISSING' })] });
  expect(planReplication(addBase(given, base)).steps[0]?.name).toBe('net-class-replica');
});

test('the base of a deleted class is not copied', () => {
  expect(planReplication(vary(addBase(input(cluster()), base), { baseOrders: new Map() })).steps).toEqual([]);
});

const twoStorages = [storage('pve1/local'), storage('pve2/local')];

test.each<[string, Partial<ClusterObservation>, string]>([
  ['is offline', { nodes: [node('pve1'), node('pve2'), node('pve3', { state: 'OFFLINE' })] }, 'NO_NODE'],
  ['lacks the storage', { storages: twoStorages }, 'NO_NODE'],
  ['is full', { storages: [...twoStorages, storage('pve3/local', { available: gibibyte })] }, 'NO_SPACE'],
])('a node that %s does not hold up the others', (_title, change, code) => {
  const plan = planReplication(addBase(input({ ...cluster(), ...change }), base));
  expect(plan.steps).toMatchObject([{ targetNode: 'pve2' }]);
  expect(listSkippedNodes(plan)).toMatchObject([{ code }]);
});

test('an offline node that has a copy is not reported', () => {
  const nodes = [node('pve1'), node('pve2', { state: 'OFFLINE' })];
  expect(listSkippedNodes(planWithCopy({}, { nodes }))).toEqual([]);
});

test('old settings are updated in place, for the class', () => {
  expect(planWithCopy({ integrity: 'OUTDATED' })).toMatchObject({ steps: [], updates: [{ classId: 7 }] });
});

test('an imported copy with old settings is neither overwritten nor removed, and its node gets a new one', () => {
  expect(planWithCopy({ integrity: 'OUTDATED', sourceGeneration: null })).toMatchObject({
    steps: [{ targetNode: 'pve2' }],
    updates: [],
    laterRemovals: [],
  });
});

test('originals get the same plan with and without a base that has the name and the storage of one', async () => {
  const isOther = ({ sourceVmid }: { sourceVmid: number }) => sourceVmid !== vmid;
  let copies = 0;
  const property = fc.property(planInput, (given) => {
    const [model = base] = given.observation.templates;
    const namesake = { ...model, vmid, details: model.details && { ...model.details, marker: undefined } };
    const without = planReplication(given);
    const plan = planReplication(addBase(given, namesake));
    copies += plan.steps.length - without.steps.length;
    const others = { placements: plan.placements.filter(isOther), steps: plan.steps.filter(isOther) };
    expect({ ...plan, ...others, storageUse: [] }).toEqual({ ...without, storageUse: [] });
  });
  await fc.assert(property, { numRuns: propertyRuns(200) });
  expect(copies).toBeGreaterThan(0);
});
