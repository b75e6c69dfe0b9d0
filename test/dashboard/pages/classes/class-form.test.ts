import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema, isInputObjectType } from 'graphql';
import { describe, expect, it } from 'vitest';
import { emptyClass, toClassInput } from '../../../../src/dashboard/pages/classes/class-form.ts';
import { createClassSchema } from '../../../../src/features/classes/input.ts';

const source = { clusterId: 'lab', vmid: 9000 };

describe('new class form', () => {
  it('provides a value for every field of CreateClassInput', () => {
    const schema = buildSchema(readFileSync(join(import.meta.dirname, '../../../../schema.graphql'), 'utf8'));
    const type = schema.getType('CreateClassInput');
    if (!isInputObjectType(type)) throw new TypeError('the schema has no CreateClassInput');
    const input = { ...toClassInput(emptyClass, source), dryRun: true };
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
