import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema, isInputObjectType } from 'graphql';
import { describe, expect, it } from 'vitest';
import {
  emptyClass,
  groupSources,
  listSources,
  toClassInput,
} from '../../../../src/dashboard/pages/classes/class-form.ts';
import { createClassSchema } from '../../../../src/features/classes/input.ts';
import { createCluster, createOriginal } from '../../support/rows.ts';

const source = { clusterId: 'lab', vmid: 9000 };

describe('new class form', () => {
  it('provides a value for every field of CreateClassInput', () => {
    const schema = buildSchema(readFileSync(join(import.meta.dirname, '../../../../schema.graphql'), 'utf8'));
    const type = schema.getType('CreateClassInput');
    if (!isInputObjectType(type)) throw new TypeError('the schema has no CreateClassInput');
    const input = { ...toClassInput(emptyClass, source), dryRun: true, idempotencyKey: null };
    expect(Object.keys(type.getFields()).filter((name) => !Object.hasOwn(input, name))).toEqual([]);
  });

  it('uses the server defaults for empty fields', () => {
    const input = toClassInput({ ...emptyClass, name: ' Linux 101 ', students: '' }, source);
    const provided = Object.fromEntries(Object.entries(input).filter(([, value]) => value !== null));
    expect(createClassSchema.parse(provided)).toEqual({
      ...createClassSchema.parse({ name: 'Linux 101', clusterId: 'lab', sourceVmid: 9000 }),
    });
  });

  it('parses lists and numbers from text fields', () => {
    const form = { ...emptyClass, tags: 'course, 2026,', students: '12', 'vmids.first': '20000' };
    const { tags, students, vmids } = toClassInput(form, source);
    expect({ tags, students, vmids }).toEqual({
      tags: ['course', '2026'],
      students: 12,
      vmids: { first: 20_000, last: 0 },
    });
  });
});

const createVersion = (vmid: number, channels: string[], state: 'READY' | 'REVOKED' = 'READY') => ({
  ...createOriginal({ vmid }),
  family: { name: 'os' },
  version: { name: String(vmid), state },
  channels: channels.map((name) => ({ name })),
});

it.each([
  [true, [100, 'os@stable', 104]],
  [false, [100, 101, 'os@stable', 104]],
])('offers each template once (old versions hidden: %s)', (hideOldVersions, expected) => {
  const rows = [
    createOriginal({ vmid: 100 }),
    createVersion(101, []),
    createVersion(102, ['latest', 'stable']),
    createVersion(103, [], 'REVOKED'),
    { ...createVersion(104, []), clusterId: 'edge' },
  ];
  expect(listSources(rows, hideOldVersions).map(({ channel, vmid }) => channel ?? vmid)).toEqual(expected);
});

it.each([
  ['on two nodes', {}, 'ONLINE', [[100, 200]]],
  ['with the first node offline', {}, 'OFFLINE', [[200, 100]]],
  ['on one node', { node: 'lab1' }, 'ONLINE', [[200], [100]]],
  ['in two clusters', { clusterId: 'edge' }, 'ONLINE', [[200], [100]]],
  ['in two pools', { pool: 'tenant' }, 'ONLINE', [[200], [100]]],
  ['of two guest types', { kind: 'LXC' }, 'ONLINE', [[200], [100]]],
  ['of two versions', { version: { name: '2', state: 'READY' } }, 'ONLINE', [[200], [100]]],
] as const)('groups templates with the same name %s', (_, difference, lab1, expected) => {
  const other = { ...createOriginal({ vmid: 200 }), node: 'lab2', ...difference };
  const sources = listSources([other, createOriginal({ vmid: 100 })], true);
  const groups = groupSources(sources, [createCluster({}, { lab1, lab2: 'ONLINE' })]);
  expect(groups.map((group) => group.map(({ vmid }) => vmid))).toEqual(expected);
});
