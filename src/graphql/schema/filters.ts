import type { InputRef } from '@pothos/core';
import type { FilterFields, Where } from '../reads/filters.ts';
import { builder } from './builder.ts';
import * as enums from './enums.ts';

const operatorDescriptions = {
  eq: 'Matches values equal to the given value.',
  ne: 'Matches null and any value other than the given value.',
  in: 'Matches any value in the given list. The list can have at most 1000 items.',
  notIn: 'Matches null and any value that is not in the given list. The list can have at most 1000 items.',
  gt: 'Matches values greater than the given value.',
  gte: 'Matches values greater than or equal to the given value.',
  lt: 'Matches values less than the given value.',
  lte: 'Matches values less than or equal to the given value.',
  isNull: 'True matches null values; false matches non-null values.',
};

export const StringFilter = builder.inputType('StringFilter', {
  description: 'String filter. All specified operators must match.',
  fields: (t) => ({
    eq: t.string({ description: `${operatorDescriptions.eq} Case-sensitive.` }),
    ne: t.string({ description: operatorDescriptions.ne }),
    in: t.stringList({ description: operatorDescriptions.in }),
    notIn: t.stringList({ description: operatorDescriptions.notIn }),
    contains: t.string({ description: 'Matches values that contain this string, ignoring case.' }),
    startsWith: t.string({ description: 'Matches values that start with this string, ignoring case.' }),
    isNull: t.boolean({ description: operatorDescriptions.isNull }),
  }),
});

export const WordFilter = builder.inputType('WordFilter', {
  description:
    'Filter for a list of words, which are compared as a whole and case-sensitively. All specified operators must match.',
  fields: (t) => ({
    eq: t.string({ description: 'Matches lists that have this word.' }),
    ne: t.string({ description: 'Matches lists that lack this word.' }),
    in: t.stringList({ description: 'Matches lists that have any of these words.' }),
    notIn: t.stringList({ description: 'Matches lists that have none of these words.' }),
  }),
});

export const IntFilter = builder.inputType('IntFilter', {
  description: 'Integer filter. All specified operators must match.',
  fields: (t) => ({
    eq: t.int({ description: operatorDescriptions.eq }),
    ne: t.int({ description: operatorDescriptions.ne }),
    in: t.intList({ description: operatorDescriptions.in }),
    notIn: t.intList({ description: operatorDescriptions.notIn }),
    gt: t.int({ description: operatorDescriptions.gt }),
    gte: t.int({ description: operatorDescriptions.gte }),
    lt: t.int({ description: operatorDescriptions.lt }),
    lte: t.int({ description: operatorDescriptions.lte }),
    isNull: t.boolean({ description: operatorDescriptions.isNull }),
  }),
});

export const BigIntFilter = builder.inputType('BigIntFilter', {
  description: 'Filter for 64-bit integers. All specified operators must match.',
  fields: (t) => ({
    eq: t.field({ type: 'BigInt', description: operatorDescriptions.eq }),
    ne: t.field({ type: 'BigInt', description: operatorDescriptions.ne }),
    gt: t.field({ type: 'BigInt', description: operatorDescriptions.gt }),
    gte: t.field({ type: 'BigInt', description: operatorDescriptions.gte }),
    lt: t.field({ type: 'BigInt', description: operatorDescriptions.lt }),
    lte: t.field({ type: 'BigInt', description: operatorDescriptions.lte }),
    isNull: t.boolean({ description: operatorDescriptions.isNull }),
  }),
});

export const DateTimeFilter = builder.inputType('DateTimeFilter', {
  description: 'Timestamp filter. All specified operators must match.',
  fields: (t) => ({
    eq: t.field({ type: 'DateTime', description: operatorDescriptions.eq }),
    ne: t.field({ type: 'DateTime', description: operatorDescriptions.ne }),
    gt: t.field({ type: 'DateTime', description: 'Matches timestamps after this time.' }),
    gte: t.field({ type: 'DateTime', description: 'Matches timestamps at or after this time.' }),
    lt: t.field({ type: 'DateTime', description: 'Matches timestamps before this time.' }),
    lte: t.field({ type: 'DateTime', description: 'Matches timestamps at or before this time.' }),
    isNull: t.boolean({ description: operatorDescriptions.isNull }),
  }),
});

export const BooleanFilter = builder.inputType('BooleanFilter', {
  description: 'Boolean filter. All specified operators must match.',
  fields: (t) => ({
    eq: t.boolean({ description: operatorDescriptions.eq }),
    ne: t.boolean({ description: operatorDescriptions.ne }),
    isNull: t.boolean({ description: operatorDescriptions.isNull }),
  }),
});

export const TemplateStateFilter = defineEnumFilter(enums.TemplateState, 'Template state');

export const TemplateRoleFilter = defineEnumFilter(enums.TemplateRole, 'Template role');

export const IntegrityFilter = defineEnumFilter(enums.Integrity, 'Integrity');

export const GuestKindFilter = defineEnumFilter(enums.GuestKind, 'Guest type');

export const NodeStateFilter = defineEnumFilter(enums.NodeState, 'Node state');

export const ClassStateFilter = defineEnumFilter(enums.RecordedClassState, 'Class state');

/** Defines a filter input type with the given fields plus AND, OR and NOT. */
export function defineFilterInput(name: string, description: string, fields: FilterFields): InputRef<Where> {
  const ref: InputRef<Where> = builder.inputRef<Where>(name).implement({
    description,
    fields: (t) => ({
      AND: t.field({ type: [ref], description: 'All of these filters must match.' }),
      OR: t.field({ type: [ref], description: 'At least one of these filters must match.' }),
      NOT: t.field({ type: ref, description: 'This filter must not match.' }),
      ...Object.fromEntries(
        Object.entries(fields).map(([field, definition]) => [
          field,
          t.field({ type: definition.type(), description: definition.description }),
        ]),
      ),
    }),
  });
  return ref;
}

function defineEnumFilter(type: InputRef<string>, label: string) {
  return builder.inputType(`${type.name}Filter`, {
    description: `${label} filter. All specified operators must match.`,
    fields: (t) => ({
      eq: t.field({ type, description: operatorDescriptions.eq }),
      ne: t.field({ type, description: operatorDescriptions.ne }),
      in: t.field({ type: [type], description: operatorDescriptions.in }),
      notIn: t.field({ type: [type], description: operatorDescriptions.notIn }),
    }),
  });
}
