import type { ClassResult, Roster } from '../../../features/classes/index.ts';
import type { GraphqlContext } from '../../context.ts';
import { parseIdArguments, replacedById } from '../../ids.ts';
import { builder } from '../builder.ts';
import { dropNulls, idempotencyKeyDescription, type InputFields } from '../inputs.ts';
import { definePayload, MutationError, UserError, type MutationResult } from '../payloads.ts';
import { ReplicationRunRef } from '../runs/types.ts';
import { ClassPlanRef } from './plan.ts';
import { ClassRef } from './types.ts';

export function classKeyFields(t: InputFields) {
  return {
    id: t.id({ description: 'Global ID or database ID of the class.' }),
    classId: t.int(replacedById),
  };
}

export function classRunFields(t: InputFields) {
  return {
    dryRun: t.boolean({
      defaultValue: false,
      description: 'Whether to return the planned changes without applying them.',
    }),
    idempotencyKey: t.string({ description: idempotencyKeyDescription }),
  };
}

interface ClassKey {
  readonly id?: string | null;
  readonly classId?: number | null;
}

/**
 * Converts a GraphQL input for the class service: resolves the class ID and drops nulls.
 * @throws {MutationError} `INVALID_INPUT` if no class is specified.
 */
export function readClassInput<Input extends ClassKey>({ id, classId, ...input }: Input) {
  const number = parseIdArguments('Class', { id, classId });
  if (number === undefined)
    throw new MutationError('INVALID_INPUT', 'Specify the class by "id".', ['input', 'id']);
  return { ...dropNulls(input), classId: number };
}

export function readRunInput<Input extends ClassKey>(input: Input, { trigger }: GraphqlContext) {
  return { ...readClassInput(input), trigger };
}

export interface WithRoster {
  readonly roster?: Roster | null;
}

export const ClassRunPayload = builder
  .interfaceRef<MutationResult<ClassResult & WithRoster>>('ClassRunPayload')
  .implement({
    description: 'Result of a mutation that creates or removes the guests of a class.',
    fields: (t) => ({
      class: t.field({
        type: ClassRef,
        nullable: true,
        description: 'The current state of the class. Null on error.',
        resolve: ({ result }) => result?.class,
      }),
      plan: t.field({
        type: ClassPlanRef,
        nullable: true,
        description: 'The planned changes. Null on error.',
        resolve: ({ result }) => result?.plan,
      }),
      run: t.field({
        type: ReplicationRunRef,
        nullable: true,
        description:
          'The run that applies the planned changes to the class. Null in a dry run or if no changes are needed.',
        resolve: ({ result }) => result?.run,
      }),
      userErrors: t.expose('userErrors', {
        type: [UserError],
        description: 'Errors the client can correct. Empty on success.',
      }),
    }),
  });

/** Defines the payload of a mutation that returns a class, a plan and a run. */
export function defineClassPayload(name: string) {
  return definePayload<ClassResult & WithRoster>(name, { interfaces: [ClassRunPayload], fields: () => ({}) });
}
