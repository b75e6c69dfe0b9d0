/** Checks that the table has each field. permissions.store.scenario.test.ts checks each row with every kind of caller. */
import { describe, expect, test } from 'vitest';
import { createSchema } from '../../../src/graphql/schema/index.ts';
import { mutations, queries, subscriptions } from './documents.ts';
import { fieldOf, listRows } from './permission-table.ts';

const schema = createSchema();

describe('the documented permission table', () => {
  test.each([
    ['Query', queries],
    ['Mutation', mutations],
    ['Subscription', subscriptions],
  ])('lists exactly the fields of the %s type', (type, documents) => {
    const described = schema.getType(type);
    const names = described && 'getFields' in described ? Object.keys(described.getFields()) : [];
    expect(listRows(type).map(fieldOf).toSorted()).toEqual(names.toSorted());
    expect(Object.keys(documents).toSorted()).toEqual(names.toSorted());
  });
});
