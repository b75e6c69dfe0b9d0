import { expect, test } from 'vitest';
import { listRemaining, type RemainingFacts } from '../../../../src/features/replication/plan/remaining.ts';
import type { ReplicaSelection } from '../../../../src/features/replication/types.ts';
import { formatProfile, readProfile } from '../../../../src/inventory/lineage/profile.ts';
import type { TemplateRow } from '../../../../src/inventory/template-rows.ts';
import { templateRow } from '../../../inventory/support/template-row.ts';
import { cluster, input } from './support/observed.ts';

const { policy } = input(cluster());
const noble = templateRow({ vmid: 100, name: 'noble', node: 'pve1', buildId: 'b1' });

function copyOf(original: TemplateRow, vmid: number, state: TemplateRow['state']): TemplateRow {
  const sourceProfile = state === 'PRESENT' ? null : formatProfile(readProfile(original));
  return templateRow({
    vmid,
    node: 'pve2',
    isReplica: true,
    sourceVmid: original.vmid,
    state,
    sourceProfile,
  });
}

function list(selection: ReplicaSelection, facts: Partial<RemainingFacts>) {
  const empty = { nodes: [], templates: [], sent: [], builds: [], classes: [], leftovers: [] };
  return listRemaining({ clusterId: 'lab', policy, ...empty, ...facts }, selection, new Set(selection.vmids));
}

const previous = [{ code: 'PREVIOUS_IMAGE', guests: [{ vmid: 200 }] }];

test('neither a reused VMID nor a namesake in another pool or of another type belongs to a template', () => {
  const templates = [
    noble,
    copyOf({ ...noble, vmid: 99 }, 200, 'PREVIOUS'),
    copyOf({ ...noble, name: 'firewall' }, 201, 'ORPHANED'),
    copyOf({ ...noble, pool: 'tenant' }, 202, 'PREVIOUS'),
    copyOf({ ...noble, kind: 'LXC' }, 203, 'PREVIOUS'),
  ];
  expect(list({ sourceVmids: [100] }, { templates })).toMatchObject(previous);
});

test('a list of replicas is about their template only if it leaves none', () => {
  const replicas = [201, 202].map((vmid) => copyOf(noble, vmid, 'PRESENT'));
  const templates = [noble, copyOf(noble, 200, 'PREVIOUS'), ...replicas];
  expect(list({ vmids: [201] }, { templates })).toEqual([]);
  expect(list({ vmids: [201, 202] }, { templates })).toMatchObject(previous);
});

test("naming a displaced build does not suggest removing the current build's replicas", () => {
  const displaced = { ...noble, vmid: 101, buildId: 'b2' };
  const templates = [noble, displaced, copyOf(noble, 201, 'PRESENT'), copyOf(noble, 202, 'OUTDATED')];
  const builds = [{ buildId: 'b1', family: 'ubuntu' }];
  expect(list({ sourceVmids: [101] }, { templates, builds })).toEqual([]);
  expect(list({ deletedSources: ['noble'] }, { templates, builds })).toEqual([]);
});

test('an original is offered for deletion only if Template Hub built it', () => {
  const builds = [{ buildId: 'b1', family: 'ubuntu' }];
  expect(list({ all: true }, { templates: [noble] })).toEqual([]);
  expect(list({ all: true }, { templates: [noble], builds })).toMatchObject([{ code: 'BUILT' }]);
});

test('an original on an excluded node moves to one that is online and included', () => {
  const remaining = list(
    { excluded: true },
    {
      templates: [{ ...noble, kind: 'LXC' }],
      policy: { ...policy, nodes: { exclude: ['pve1'] } },
      nodes: [
        { name: 'pve1', state: 'ONLINE' },
        { name: 'pve2', state: 'OFFLINE' },
        { name: 'pve3', state: 'ONLINE' },
      ],
    },
  );
  expect(remaining).toMatchObject([{ commands: ['pct migrate 100 pve3 # as root on pve1'] }]);
});

test('leftover guests are listed for the whole cluster or an excluded node, but not for a template', () => {
  const leftovers = [
    { vmid: 300, name: 'half-made', node: 'pve2', classId: null },
    { vmid: 301, name: 'of-a-deleted-class', node: 'pve3', classId: 7 },
  ];
  const facts = { templates: [noble], leftovers, policy: { ...policy, nodes: { exclude: ['pve2'] } } };
  expect(list({ all: true }, facts)).toMatchObject([
    { code: 'LEFTOVER', guests: [{ vmid: 300 }, { vmid: 301 }] },
  ]);
  expect(list({ excluded: true }, facts)).toMatchObject([{ code: 'LEFTOVER', guests: [{ vmid: 300 }] }]);
  expect(list({ sourceVmids: [100] }, facts)).toEqual([]);
});

test('an imported class base is offered for deletion only after a scan has seen it', () => {
  const listCommands = (imported: boolean) =>
    list({ all: true }, { templates: [{ ...noble, isClassTemplate: true, imported }] }).map(
      ({ commands }) => commands,
    );
  expect(listCommands(true)).toEqual([[]]);
  expect(listCommands(false)).toEqual([['qm destroy 100 # as root on pve1']]);
});

test('the advice on a link copy does not name its source cluster, which the caller may not see', () => {
  const groups = list({ all: true }, { templates: [{ ...noble, sourceClusterId: 'secret' }] });
  expect(groups).toMatchObject([{ code: 'LINK_COPY' }]);
  expect(JSON.stringify(groups)).not.toContain('secret');
});
