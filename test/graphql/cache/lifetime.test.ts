import { getIntrospectionQuery, parse } from 'graphql';
import { expect, test } from 'vitest';
import { clockFields, storedFields } from '../../../src/graphql/cache/cacheable-fields.ts';
import { findLifetime, type Lifetime } from '../../../src/graphql/cache/lifetime.ts';
import { createSchema } from '../../../src/graphql/schema/index.ts';

const lookup = 'nearestTemplate(vmid: 9000, node: "pve1") { vmid }';

test.each<[string, Lifetime, string]>([
  ['stored fields', 'UNLIMITED', '{ templates { nodes { __typename viewer: name cluster { name } } } }'],
  ['introspection', 'UNLIMITED', getIntrospectionQuery()],
  ['a lookup', 'THIS_SECOND', `{ ${lookup} stats { totalTemplates } }`],
  ['a personal field', 'NONE', `{ stats: viewer { __typename } ${lookup} }`],
  [
    'a personal field in a fragment',
    'NONE',
    '{ node(id: "1") { ...Own } } fragment Own on Class { canManage }',
  ],
  ['a field that reads the clock', 'NONE', '{ clusters { name scanOverdue } }'],
  ['a field that reads Proxmox', 'NONE', '{ classes { nodes { students { power } } } }'],
  ['a mutation', 'NONE', 'mutation { __typename }'],
  ['a query beside a mutation', 'NONE', 'query Read { __typename } mutation Write { __typename }'],
  ['a subscription', 'NONE', 'subscription { templateChanged { vmid } }'],
])('a document with %s has the lifetime %s', (_name, lifetime, document) => {
  expect(findLifetime(createSchema(), parse(document))).toBe(lifetime);
});

test('every cacheable field exists', () => {
  for (const [name, fields] of [storedFields, clockFields].flatMap((lists) => Object.entries(lists))) {
    const type = createSchema().getType(name);
    const existing = type && 'getFields' in type ? Object.keys(type.getFields()) : [];
    expect(
      fields.split(/\s+/).filter((field) => !existing.includes(field)),
      name,
    ).toEqual([]);
  }
});
