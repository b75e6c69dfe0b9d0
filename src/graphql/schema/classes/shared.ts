import type { ClassResult, Roster } from '../../../features/classes/index.ts';
import { builder } from '../builder.ts';
import { digestField, expectedDigestField } from '../confirmations.ts';
import { dryRunField, idempotencyKeyDescription, type InputFields } from '../inputs.ts';
import { definePayload, UserError, type MutationResult } from '../payloads.ts';
import { ReplicationRunRef } from '../runs/types.ts';
import { ClassPlanRef } from './plan.ts';
import { ClassRef } from './types.ts';

/** Identifies the class in a mutation. */
export function classKeyFields(t: InputFields) {
  return { classId: t.int({ required: true, description: 'Database ID of the class.' }) };
}

export function classRunFields(t: InputFields) {
  return {
    dryRun: dryRunField(t, 'Whether to return the planned changes without applying them.'),
    expectedDigest: expectedDigestField(t),
    idempotencyKey: t.string({ description: idempotencyKeyDescription }),
  };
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
      digest: t.field(digestField),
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
