/** Derives matching GraphQL output and input types from the zod schema of a group of options. */
import type { FieldMap, InputFieldBuilder, InputRef, ObjectFieldBuilder, OutputRef } from '@pothos/core';
import { z } from 'zod';
import { builder, defineEnum } from './builder.ts';

type Types = typeof builder.$inferSchemaTypes;
type Values = Readonly<Record<string, unknown>>;

/** The part of an option's GraphQL definition that cannot be derived from its zod schema. */
interface OptionField {
  /** The GraphQL types of the field. Required unless the option is a scalar or a list of scalars. */
  readonly type?: {
    readonly output: OutputRef | 'JSON' | 'String';
    readonly input: InputRef | 'JSON' | 'String';
  };
  readonly description: string;
  /** Description of the input field, if it differs from `description`. */
  readonly inputDescription?: string;
  /** Text appended to the description of the output field. */
  readonly outputNote?: string;
  /** The value of the output field if an optional option is not set. Makes the field non-nullable. */
  readonly outputDefault?: number;
  /**
   * Text appended to the description of the input field. If omitted, a note such as "Default 2." is generated
   * for scalar and enum options.
   */
  readonly inputNote?: string;
}

/** The GraphQL field definition of each option. A missing entry is a compile error. */
export type OptionFields<Shape> = Readonly<Record<keyof Shape, OptionField>>;

/** Defines the object type `name` and the input type `<name>Input`. */
export function defineOptionTypes<Shape extends z.ZodRawShape>(
  name: string,
  { shape }: { readonly shape: Shape },
  {
    description,
    inputDescription = description,
    fields,
  }: { description: string; inputDescription?: string; fields: OptionFields<NoInfer<Shape>> },
) {
  return {
    output: builder.objectRef<Values>(name).implement({
      description,
      fields: (t) => deriveOutputFields(t, { shape, fields }, (values) => values),
    }),
    input: builder.inputType(`${name}Input`, {
      description: inputDescription,
      fields: (t) => deriveInputFields(t, { shape, fields }),
    }),
  };
}

/** Defines the enum type of an option. */
export function defineOptionEnum<Value extends string>(...definition: Parameters<typeof defineEnum<Value>>) {
  const ref = defineEnum(...definition);
  return { output: ref, input: ref };
}

interface OptionGroup {
  readonly shape: z.ZodRawShape;
  readonly fields: OptionFields<z.ZodRawShape>;
}

/** Returns an output field per option. A field is nullable if its option is optional and has no default. */
export function deriveOutputFields<Parent>(
  t: ObjectFieldBuilder<Types, Parent>,
  group: OptionGroup,
  getValues: (parent: Parent) => Values,
): FieldMap {
  return mapOptions(group, ({ name, type, isList, isOptional, description, outputNote, outputDefault }) =>
    t.field({
      type: isList ? [type.output] : type.output,
      nullable: isOptional && outputDefault === undefined,
      description: outputNote ? `${description} ${outputNote}` : description,
      resolve: (parent) => getValues(parent)[name] ?? outputDefault,
    }),
  );
}

/** Returns an input field per option. The zod schema, not GraphQL, applies the defaults. */
export function deriveInputFields(t: InputFieldBuilder<Types, 'InputObject'>, group: OptionGroup) {
  return mapOptions(
    group,
    ({ type, isList, isRequired, description, inputDescription = description, inputNote }) =>
      t.field({
        type: isList ? [type.input] : type.input,
        required: isRequired,
        description: inputNote ? `${inputDescription} ${inputNote}` : inputDescription,
      }),
  );
}

function mapOptions<Field>(
  { shape, fields }: OptionGroup,
  createField: (option: ReturnType<typeof inspectOption>) => Field,
): Record<string, Field> {
  return Object.fromEntries(
    Object.entries(fields).map(([name, field]) => [
      name,
      createField(inspectOption(name, shape[name], field)),
    ]),
  );
}

function inspectOption(name: string, schema: unknown, field: OptionField) {
  const isOptional = schema instanceof z.ZodOptional;
  const hasDefault = schema instanceof z.ZodDefault;
  const value = isOptional || hasDefault ? schema.unwrap() : schema;
  const isList = value instanceof z.ZodArray;
  const scalar = () => toScalar(name, isList ? value.element : value);
  return {
    ...field,
    name,
    type: field.type ?? { output: scalar(), input: scalar() },
    inputNote: field.inputNote ?? (hasDefault ? describeDefault(schema.parse(undefined), value) : undefined),
    isList,
    isOptional,
    isRequired: !isOptional && !hasDefault,
  };
}

function toScalar(name: string, schema: unknown): 'Boolean' | 'Float' | 'Int' | 'String' {
  // GraphQL accepts only the first of an option's spellings.
  if (schema instanceof z.ZodUnion) return toScalar(name, schema.options[0]);
  if (schema instanceof z.ZodPipe) return toScalar(name, schema.out);
  if (schema instanceof z.ZodString) return 'String';
  if (schema instanceof z.ZodBoolean) return 'Boolean';
  if (schema instanceof z.ZodNumber) return z.toJSONSchema(schema).type === 'integer' ? 'Int' : 'Float';
  throw new TypeError(
    `Cannot derive a GraphQL type for the option "${name}": it is not a scalar. Specify the GraphQL type of the option explicitly.`,
  );
}

function describeDefault(value: unknown, schema: unknown): string | undefined {
  if (typeof value === 'object') return undefined;
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return `Default ${schema instanceof z.ZodEnum ? text.toUpperCase() : text}.`;
}
