import type { InputRef } from '@pothos/core';
import type { FilterFields, Where } from '../sql/filters.ts';
import { builder } from './builder.ts';
import * as enums from './enums.ts';

const operatorDescriptions = {
  eq: 'Equal to this.',
  ne: 'Not equal to this; a row without a value counts as not equal.',
  in: 'One of these (at most 1000).',
  notIn: 'None of these (at most 1000); a row without a value counts as none of them.',
  gt: 'Greater than this.',
  gte: 'Greater than this, or equal.',
  lt: 'Less than this.',
  lte: 'Less than this, or equal.',
  isNull: 'True: only rows without a value. False: only rows with one.',
};

export const StringFilter = builder.inputType('StringFilter', {
  description: 'What a text has to be. All given words must hold.',
  fields: (t) => ({
    eq: t.string({ description: `${operatorDescriptions.eq} Upper and lower case differ.` }),
    ne: t.string({ description: operatorDescriptions.ne }),
    in: t.stringList({ description: operatorDescriptions.in }),
    notIn: t.stringList({ description: operatorDescriptions.notIn }),
    contains: t.string({ description: 'Contains this, in upper or lower case.' }),
    startsWith: t.string({ description: 'Begins with this, in upper or lower case.' }),
    isNull: t.boolean({ description: operatorDescriptions.isNull }),
  }),
});

export const IntFilter = builder.inputType('IntFilter', {
  description: 'What a number has to be. All given words must hold.',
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
  description: 'What a number of bytes has to be. All given words must hold.',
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
  description: 'What a time has to be. All given words must hold.',
  fields: (t) => ({
    eq: t.field({ type: 'DateTime', description: operatorDescriptions.eq }),
    ne: t.field({ type: 'DateTime', description: operatorDescriptions.ne }),
    gt: t.field({ type: 'DateTime', description: 'Later than this.' }),
    gte: t.field({ type: 'DateTime', description: 'Later than this, or the same.' }),
    lt: t.field({ type: 'DateTime', description: 'Earlier than this.' }),
    lte: t.field({ type: 'DateTime', description: 'Earlier than this, or the same.' }),
    isNull: t.boolean({ description: operatorDescriptions.isNull }),
  }),
});

export const BooleanFilter = builder.inputType('BooleanFilter', {
  description: 'What a yes or no has to be. All given words must hold.',
  fields: (t) => ({
    eq: t.boolean({ description: operatorDescriptions.eq }),
    ne: t.boolean({ description: operatorDescriptions.ne }),
    isNull: t.boolean({ description: operatorDescriptions.isNull }),
  }),
});

export const TemplateStateFilter = defineEnumFilter(
  enums.TemplateState,
  'What the state of a template has to be. All given words must hold.',
);

export const GuestKindFilter = defineEnumFilter(
  enums.GuestKind,
  'What kind of guest it has to be. All given words must hold.',
);

export const NodeStateFilter = defineEnumFilter(
  enums.NodeState,
  'What the state of a node has to be. All given words must hold.',
);

export const ClassStateFilter = defineEnumFilter(
  enums.ClassState,
  'What the state of a class has to be. All given words must hold.',
);

/** Adds the input type of a filter: AND, OR and NOT beside its fields. */
export function defineFilterInput(name: string, description: string, fields: FilterFields): InputRef<Where> {
  const ref: InputRef<Where> = builder.inputRef<Where>(name).implement({
    description,
    fields: (t) => ({
      AND: t.field({ type: [ref], description: 'All of these must hold.' }),
      OR: t.field({ type: [ref], description: 'At least one of these must hold.' }),
      NOT: t.field({ type: ref, description: 'This must not hold.' }),
      ...Object.fromEntries(
        Object.entries(fields).map(([field, one]) => [
          field,
          t.field({ type: one.type(), description: one.description }),
        ]),
      ),
    }),
  });
  return ref;
}

function defineEnumFilter(type: InputRef<string>, description: string) {
  return builder.inputType(`${type.name}Filter`, {
    description,
    fields: (t) => ({
      eq: t.field({ type, description: operatorDescriptions.eq }),
      ne: t.field({ type, description: operatorDescriptions.ne }),
      in: t.field({ type: [type], description: operatorDescriptions.in }),
      notIn: t.field({ type: [type], description: operatorDescriptions.notIn }),
    }),
  });
}
