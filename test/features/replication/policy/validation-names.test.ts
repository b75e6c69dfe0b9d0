import { expect, it } from 'vitest';
import {
  replicationPolicySchema,
  type ReplicationPolicyInput,
} from '../../../../src/features/replication/policy/policy.ts';
import {
  findUnknownPolicyNames,
  type ClusterResourceNames,
} from '../../../../src/features/replication/policy/validation.ts';

const cluster: ClusterResourceNames = {
  nodes: ['pve1', 'pve2'],
  storages: ['local', 'tank'],
  templates: [
    { vmid: 100, name: 'debian-12' },
    { vmid: 101, name: 'ubuntu' },
  ],
};
const find = (written: ReplicationPolicyInput, known = cluster) =>
  findUnknownPolicyNames(replicationPolicySchema.parse(written), known);
const say = (key: string, what: string) =>
  `The policy's ${key} names ${what}, which the cluster does not have`;

const wrong: [ReplicationPolicyInput, string][] = [
  [{ nodes: { include: ['pve1', 'pev2'] } }, say('nodes.include', 'node "pev2"') + '; did you mean "pve2"?'],
  [{ nodes: { exclude: ['other*'] } }, say('nodes.exclude', 'node "other*"')],
  [{ storage: { elsewhere: 'tank' } }, say('storage', 'node "elsewhere"')],
  [{ storage: { '*': 'tnak' } }, say('storage', 'storage "tnak"') + '; did you mean "tank"?'],
  [{ templates: { include: { names: ['windows'] } } }, say('templates.include', 'template "windows"')],
  [{ templates: { include: { vmids: [100, 900] } } }, say('templates.include', 'template 900')],
];

it.each(wrong)('%j: %s', (written, sentence) => {
  expect(find(written)).toEqual([sentence]);
});

it.each(wrong)('nothing follows from lists that are not known: %j', (written) => {
  expect(find(written, { nodes: [], storages: [], templates: [] })).toEqual([]);
});

it.each<ReplicationPolicyInput>([
  {},
  { nodes: { include: ['pve*'], exclude: ['pve2'] }, storage: { '*': 'local', pve1: 'tank' } },
  { templates: { include: { names: ['debian-*'], vmids: [100] }, exclude: { names: ['x'], vmids: [900] } } },
])('all is known of %j', (written) => {
  expect(find(written)).toEqual([]);
});
