import { z } from 'zod';
import { isStorable } from '../lib/validation.ts';

/** The largest GraphQL Int. Larger inputs are clamped to this value, which matches no VMID. */
const maxInt = 2_147_483_647;

/** Schema of an integer parameter: ASCII digits with an optional sign and surrounding whitespace. */
const integer = z
  .string()
  .regex(/^\s*[+-]?[0-9]+\s*$/, 'must be an integer')
  .transform((text) => Math.max(-maxInt, Math.min(maxInt, Number(text))))
  .pipe(z.int());

const booleanFlag = z
  .string()
  .regex(/^(?:true|false|1|0)$/i, 'must be true or false')
  .transform((text) => /^(?:true|1)$/i.test(text))
  .pipe(z.boolean());

const text = z.string().refine(isStorable, 'must not have NUL characters');

export const clusterParameters = z.object({
  cluster_ip: text.optional().describe('Filter by cluster address.'),
  cluster_id: text
    .optional()
    .describe('Filter by cluster ID. Takes precedence over cluster_ip. An unknown ID matches nothing.'),
});

/** Parameters of GET /api/templates. */
export const listParameters = clusterParameters.extend({
  node: text.optional().describe('Filter by node name.'),
  vmid: integer.optional().describe('Filter by VMID.'),
  source_vmid: integer.optional().describe('Filter by the VMID from which a template was copied.'),
  is_replica: booleanFlag
    .optional()
    .describe('If true, only replicas are returned. If false, replicas are excluded.'),
  is_class_template: booleanFlag
    .optional()
    .describe('If true, only class templates are returned. If false, class templates are excluded.'),
  class_id: integer.optional().describe('Filter by class ID.'),
});

/** Parameters of the two lookup routes. */
export const channelParameters = z.object({
  node: text.optional().describe('Node on which the clone will be created.'),
  cluster_id: text
    .optional()
    .describe('Cluster ID. Required if `node` is omitted or several clusters have a node of that name.'),
});

/** Parameters of GET /api/templates/nodes. */
export const nodesParameters = clusterParameters.extend({
  vmid: integer.optional().describe('VMID of the original template.'),
});

/** An invalid request parameter. The message is returned with HTTP 400. */
export class ParameterError extends Error {}

/**
 * Parses a query string. Blank and unknown parameters are ignored, and the first value of a repeated
 * parameter is used.
 * @throws {ParameterError} If a value is invalid.
 */
export function readParameters<Shape extends z.ZodRawShape>(
  schema: z.ZodObject<Shape>,
  query: URLSearchParams,
): z.output<z.ZodObject<Shape>> {
  const values = Object.keys(schema.shape).map((name) => [name, readText(name, query)]);
  return readValues(schema, Object.fromEntries(values));
}

const pathParameters = z.object({ name: text });

/**
 * Validates a decoded path parameter.
 * @throws {ParameterError} If it contains characters that the database cannot store.
 */
export function readName(name: string): string {
  return readValues(pathParameters, { name }).name;
}

function readValues<Shape extends z.ZodRawShape>(
  schema: z.ZodObject<Shape>,
  values: Readonly<Record<string, string | undefined>>,
): z.output<z.ZodObject<Shape>> {
  const parsed = schema.safeParse(values);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new ParameterError(`${issue?.path.join('.')} ${issue?.message}`);
}

/** Returns the first value of a parameter, or undefined if it is missing or blank. */
export function readText(name: string, query: URLSearchParams): string | undefined {
  const value = query.get(name);
  return value === null || value.trim() === '' ? undefined : value;
}
