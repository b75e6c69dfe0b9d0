import { expect, it } from 'vitest';
import {
  replicationPolicySchema,
  type ReplicationPolicyInput,
} from '../../../../src/features/placements/policy/policy.ts';
import {
  findUnknownPolicyNames,
  type ClusterResourceNames,
} from '../../../../src/features/placements/policy/validation.ts';

const cluster: ClusterResourceNames = {
  nodes: ['pve1', 'pve2'],
  storages: ['local', 'tank'],
  templates: [
    { vmid: 100, name: 'debian-12' },
    { vmid: 101, name: 'ubuntu' },
  ],
};
const find = (raw: ReplicationPolicyInput, known = cluster) =>
  findUnknownPolicyNames(replicationPolicySchema.parse(raw), known);
const warning = (key: string, resource: string) =>
  `The policy's ${key} refers to ${resource}, which does not exist in the cluster`;

const advice = '; correct the name, or remove it if the node has left';

const wrong: [ReplicationPolicyInput, string][] = [
  [
    { nodes: { include: ['pve1', 'pev2'] } },
    warning('nodes.include', 'node "pev2"') + '; did you mean "pve2"?',
  ],
  [{ nodes: { exclude: ['other*'] } }, warning('nodes.exclude', 'node "other*"') + advice],
  [{ nodes: { exclude: ['pve3'] } }, warning('nodes.exclude', 'node "pve3"') + advice],
  [{ storage: { elsewhere: 'tank' } }, warning('storage', 'node "elsewhere"') + advice],
  [{ storage: { '*': 'tnak' } }, warning('storage', 'storage "tnak"') + '; did you mean "tank"?'],
  [{ templates: { include: { names: ['windows'] } } }, warning('templates.include', 'template "windows"')],
  [{ templates: { include: { vmids: [100, 900] } } }, warning('templates.include', 'template 900')],
];

it.each(wrong)('the policy %j produces the warning: %s', (raw, sentence) => {
  expect(find(raw)).toEqual([sentence]);
});

it.each(wrong)(
  'the policy %j produces no warning if there is no cluster inventory to check it against',
  (raw) => {
    expect(find(raw, { nodes: [], storages: [], templates: [] })).toEqual([]);
  },
);

it.each<ReplicationPolicyInput>([
  {},
  { nodes: { include: ['pve*'], exclude: ['pve2'] }, storage: { '*': 'local', pve1: 'tank' } },
  { templates: { include: { names: ['debian-*'], vmids: [100] }, exclude: { names: ['x'], vmids: [900] } } },
])('the valid policy %j produces no warning about unknown names', (raw) => {
  expect(find(raw)).toEqual([]);
});

it('accepts the pattern of cloud images before the first build', () => {
  expect(find({ templates: { include: { names: ['*-20??????.*'] } } })).toEqual([]);
});
