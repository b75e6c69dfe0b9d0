import { expect, test } from 'vitest';
import { judgeClone, type Evidence, type Problem, type ViolationKind } from './oracle.ts';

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
