import type { InputFieldBuilder, InputFieldMap, InputRef } from '@pothos/core';
import { maxUnconfirmedRemovals } from '../../guests/index.ts';
import { builder } from './builder.ts';

export type InputFields = InputFieldBuilder<typeof builder.$inferSchemaTypes, 'InputObject'>;

/** Defines the input type of a mutation, such as `CreateTokenInput` for `createToken`. */
export function defineInput<Fields extends InputFieldMap>(
  mutation: string,
  fields: (t: InputFields) => Fields,
) {
  const name = `${mutation.charAt(0).toUpperCase()}${mutation.slice(1)}Input`;
  return builder.inputType(name, { description: `Input for \`${mutation}\`.`, fields });
}

/** Defines the required `input` argument of a mutation. */
export function inputArgument<Type extends InputRef>(type: Type, description: string) {
  return builder.args((t) => ({ input: t.field({ type, required: true, description }) }));
}

/** Defines the `dryRun` field of a mutation's input. */
export function dryRunField(t: InputFields, description: string) {
  return t.boolean({ defaultValue: false, description });
}

export const idempotencyKeyDescription =
  'A unique client-chosen key of 1 to 200 characters. If a request is repeated with the same key within 30 days, the server returns the first result and does not run the mutation again.';

/** Returns the description of a destructive mutation's `confirm` field. */
export function confirmDescription(subject: string): string {
  return `The name of ${subject}, entered to confirm the removal. Required if more than ${maxUnconfirmedRemovals} guests would be removed.`;
}

/** Removes null properties, so that the service applies its defaults. */
export function dropNulls<Input extends Record<string, unknown>>(input: Input): WithoutNulls<Input> {
  const entries = Object.entries(input).filter(([, value]) => value !== null);
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Only optional GraphQL fields can be null.
  return Object.fromEntries(entries) as WithoutNulls<Input>;
}

type WithoutNulls<Input> = { [Key in keyof Input]: Exclude<Input[Key], null> };
