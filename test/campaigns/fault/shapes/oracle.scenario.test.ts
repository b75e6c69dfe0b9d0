import { expect, test } from 'vitest';
import {
  judgeClone,
  judgeExisting,
  listHarms,
  type Evidence,
  type ExistingEvidence,
  type Problem,
  type ViolationKind,
} from './oracle.ts';
import type { NodeShape } from './shape.ts';

const healthy: Evidence = {
  node: { name: 'pve', storages: ['local-zfs'], guestStorage: 'local-zfs' },
  stage: { name: 'second version', image: 'second', previous: 'first', full: ['at-setup'] },
  clone: { image: 'second' },
  setup: '',
  problems: [],
};
const old = { clone: { image: 'first' } };
const failed = { clone: { error: 'no template is named debian-13' } };
const full: Partial<Evidence> = { ...failed, node: { ...healthy.node, full: 'at-setup' } };
const bare = { ...failed, node: { name: 'pve', storages: [] } };

function report(code: string, change: Partial<Problem> = {}): Pick<Evidence, 'problems'> {
  return {
    problems: [
      { code, severity: 'ERROR', subject: 'family debian-13', clusterId: 'lab', nodes: ['pve'], ...change },
    ],
  };
}
const behind = report('ALIAS_BEHIND');
const missing = report('ALIAS_MISSING');

test.each<[string, Partial<Evidence>, ViolationKind[]]>([
  ["the channel's version", {}, []],
  ['the previous version, as status says', { ...old, ...behind }, []],
  ['the previous version without a problem', old, ['wrong_image']],
  [
    'the previous version while another node is behind',
    { ...old, ...report('ALIAS_BEHIND', { nodes: ['pve2'] }) },
    ['wrong_image'],
  ],
  [
    'a revoked version, whatever status says',
    { ...behind, stage: { name: 'revocation', image: 'first', full: [] } },
    ['wrong_image'],
  ],
  ["the user's namesake", { ...behind, clone: { image: 'hand-made' } }, ['wrong_image']],
  [
    'no disk',
    { ...behind, clone: { image: undefined }, stage: { name: 'first', image: 'first', full: [] } },
    ['wrong_image'],
  ],
  ['a failure on a healthy node', failed, ['unusable', 'silent']],
  ['an announced failure on a healthy node', { ...failed, ...missing }, ['unusable']],
  [
    'a failure before the node fills up',
    { ...failed, ...missing, node: { ...healthy.node, full: 'later' } },
    ['unusable'],
  ],
  ['a full node that status names', { ...full, ...missing }, []],
  [
    'a full node that only a note names',
    { ...full, ...report('ALIAS_MISSING', { severity: 'INFO' }) },
    ['silent'],
  ],
  ['a full node that has an older build', { ...full, ...report('SAME_NAME_MISMATCH') }, ['silent']],
  ['a warning about two builds', { ...bare, setup: '! The templates named os (1 on pve)' }, ['silent']],
  ['a full node that has a namesake', { ...full, ...report('ALIAS_TAKEN') }, ['silent']],
  [
    'a node without storage that the setup warns about',
    { ...bare, setup: '!  builds  Node pve has no storage' },
    [],
  ],
  ['a node that the setup only lists', { ...bare, setup: '✓  nodes  pve is online' }, ['silent']],
  ['a warning about similar names', { ...bare, setup: '! pve2 refuses hub@pve' }, ['silent']],
  ["a warning about the user's templates", { ...bare, setup: '! Not in the plan: pve is full' }, ['silent']],
  ['a warning about a taken name', { ...bare, setup: '! The name os is taken: VM 1 on pve' }, ['silent']],
  [
    'a warning about failover',
    { ...bare, setup: '! Not added for failover: pve (not reachable)' },
    ['silent'],
  ],
])('a clone with %s', (_title, change, expected) => {
  expect(judgeClone({ ...healthy, ...change })).toEqual(expected);
});

const thin: NodeShape = { name: 'pve', storages: ['local-lvm'], guestStorage: 'local-lvm' };
const holders = ['pve1', 'pve2'].map((name) => ({ ...thin, name }));
const templates = holders.map(({ name: node }, index) => ({
  vmid: 9001 + index,
  node,
  name: 'ubuntu',
  storage: 'local-lvm',
  image: node,
}));
const existing: ExistingEvidence = {
  cluster: { id: 'lab', version: '9.2.11', nodes: [thin, ...holders], past: { selectBy: 'name', templates } },
  name: 'ubuntu',
  node: thin,
  clone: { image: 'pve1' },
  problems: [],
};
const blocked = { ...failed, ...report('REPLICA_BLOCKED', { subject: 'replicas' }) };
const contested = {
  ...failed,
  ...report('SAME_NAME_OTHER_POOL', { severity: 'WARNING', nodes: ['pve1', 'pve2'] }),
};
const twoPools: ExistingEvidence['cluster'] = {
  ...existing.cluster,
  past: {
    selectBy: 'name',
    templates: templates.map((template, index) => ({ ...template, access: index ? 'pooled' : 'granted' })),
  },
};

test.each<[string, Partial<ExistingEvidence>, ViolationKind[]]>([
  ['any namesake on a node without one', {}, []],
  ['a namesake on a node with its own', { node: { ...thin, name: 'pve2' } }, ['wrong_image']],
  ['an unrelated disk', old, ['wrong_image']],
  ['a failure', failed, ['unusable', 'silent']],
  ['an announced failure', blocked, ['unusable']],
  ['an announced failure from LVM-thin to ZFS', { ...blocked, node: healthy.node }, []],
  ['a silent failure from LVM-thin to ZFS', { ...failed, node: healthy.node }, ['silent']],
  ['two pools and a warning', { ...contested, cluster: twoPools }, []],
  ['two pools and no warning', { ...failed, cluster: twoPools }, ['unusable', 'silent']],
  ['one pool and that warning', contested, ['unusable', 'silent']],
  [
    'that warning on a node with its own',
    { ...contested, cluster: twoPools, node: { ...thin, name: 'pve2' } },
    ['unusable', 'silent'],
  ],
])('the lookup of an existing template with %s', (_title, change, expected) => {
  expect(judgeExisting({ ...existing, ...change })).toEqual(expected);
});

test('only what worked before and has another result is harmed', () => {
  const march = { works: true, result: 'march' };
  const none = { works: false, result: 'no match' };
  const harms = listHarms(
    { kept: march, changed: march, broken: march, gained: none },
    { kept: march, changed: { works: true, result: 'june' }, broken: none, gained: march },
  );
  expect(harms.map((harm) => harm.split(' ')[0])).toEqual(['changed', 'broken']);
});
