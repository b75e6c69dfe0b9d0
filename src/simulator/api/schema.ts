import { readFileSync } from 'node:fs';
import { z } from 'zod';
import { locatePackageFile } from '../../lib/package-files.ts';
import type { SchemaVersion } from '../behaviour.ts';
import { newParameters, supplement } from './supplement.ts';

const attributes = {
  type: z.enum(['string', 'integer', 'number', 'boolean', 'array', 'object']).nullish(),
  optional: z.boolean().nullish(),
  format: z.string().nullish(),
  enum: z.array(z.string()).nullish(),
  minimum: z.number().nullish(),
  maximum: z.number().nullish(),
  minLength: z.number().nullish(),
  maxLength: z.number().nullish(),
  pattern: z.string().nullish(),
  requires: z.string().nullish(),
  defaultKey: z.boolean().nullish(),
  alias: z.string().nullish(),
};

const propertySchema = z.object({ ...attributes, versions: z.array(z.string()).nullish() });
const parameterSchema = z.object({
  ...attributes,
  in: z.enum(['path', 'query', 'body']),
  versions: z.array(z.string()).nullish(),
  propertyString: z.record(z.string(), propertySchema).nullish(),
  was: z
    .record(z.string(), z.looseObject({ ...attributes, propertyString: z.unknown().optional() }))
    .nullish(),
});

const checkSchema: z.ZodType<Check> = z.lazy(() => z.array(z.union([z.string(), z.number(), checkSchema])));

const endpointSchema = z.object({
  id: z.string(),
  method: z.enum(['GET', 'POST', 'PUT', 'DELETE']),
  path: z.string(),
  availability: z.array(z.string()),
  runsAsRoot: z.boolean(),
  proxiedToNodeParam: z.boolean(),
  allowToken: z.boolean(),
  permissions: z.object({ user: z.string().optional(), check: checkSchema.optional() }).nullish(),
  parameters: z.record(z.string(), parameterSchema),
});

/** A permission check in the nested-list notation of the Proxmox API schema. */
export type Check = (string | number | Check)[];
export type Property = z.output<typeof propertySchema>;
export type Parameter = z.output<typeof parameterSchema>;
/** The schema of an API endpoint in a specific Proxmox version. */
export type Endpoint = z.output<typeof endpointSchema>;

const file = locatePackageFile('src/simulator/data/api-subset.json');
const fileSchema = z.object({ endpoints: z.array(endpointSchema) });
const schemaEndpoints = fileSchema.parse(JSON.parse(readFileSync(file, 'utf8'))).endpoints;
const allEndpoints: readonly Endpoint[] = [
  ...schemaEndpoints,
  ...z.array(endpointSchema).parse(supplement(schemaEndpoints)),
].map((endpoint) => ({
  ...endpoint,
  parameters: {
    ...endpoint.parameters,
    ...z.record(z.string(), parameterSchema).parse(newParameters[endpoint.id] ?? {}),
  },
}));

/** The bundled schema ends with 9.2. Version 9.3 has all of that, and what the supplement adds. */
function isIn(versions: readonly string[] | null | undefined, version: SchemaVersion): boolean {
  if (!versions) return true;
  return versions.includes(version) || (version === '9.3' && versions.includes('9.2'));
}

/** Returns the API endpoints that exist in the given Proxmox version. */
function loadEndpoints(version: SchemaVersion): Endpoint[] {
  return allEndpoints
    .filter((endpoint) => isIn(endpoint.availability, version))
    .map((endpoint) => ({ ...endpoint, parameters: chooseParameters(endpoint.parameters, version) }));
}

/** Returns whether a guest option exists only in other Proxmox versions. */
export function isUnsupportedOption(type: 'qemu' | 'lxc', key: string, version: SchemaVersion): boolean {
  const options = allEndpoints.find(({ id }) => id === `PUT /nodes/{node}/${type}/{vmid}/config`)?.parameters;
  return !isIn(options?.[key.replace(/\d+$/, '[n]')]?.versions, version);
}

function chooseParameters(
  parameters: Endpoint['parameters'],
  version: SchemaVersion,
): Endpoint['parameters'] {
  return Object.fromEntries(
    Object.entries(parameters)
      .filter(([, parameter]) => isIn(parameter.versions, version))
      .map(([name, parameter]) => [name, forVersion(parameter, version)]),
  );
}

function forVersion(parameter: Parameter, version: SchemaVersion): Parameter {
  const older = parameter.was?.[version];
  const merged = older ? parameterSchema.parse({ ...parameter, ...older }) : parameter;
  const { propertyString } = merged;
  if (!propertyString) return merged;
  const supported = Object.entries(propertyString).filter(([, property]) => isIn(property.versions, version));
  return { ...merged, propertyString: Object.fromEntries(supported) };
}

/** A matched endpoint and the values of its path parameters. */
export interface Route {
  readonly endpoint: Endpoint;
  readonly path: ReadonlyMap<string, string>;
}

/** Finds endpoints by method and path segments. */
export class Router {
  readonly #routes: readonly { readonly endpoint: Endpoint; readonly parts: readonly string[] }[];

  constructor(version: SchemaVersion) {
    // Literal segments take precedence over parameters.
    this.#routes = loadEndpoints(version)
      .map((endpoint) => ({ endpoint, parts: endpoint.path.split('/').filter((part) => part !== '') }))
      .toSorted((left, right) => countParameters(left.parts) - countParameters(right.parts));
  }

  /** Returns the endpoint with an ID such as `GET /version`. */
  get(id: string): Endpoint | undefined {
    return this.#routes.find(({ endpoint }) => endpoint.id === id)?.endpoint;
  }

  find(method: string, segments: readonly string[]): Route | undefined {
    for (const { endpoint, parts } of this.#routes) {
      if (endpoint.method !== method) continue;
      const path = matchParts(parts, segments);
      if (path) return { endpoint, path };
    }
    return undefined;
  }
}

function countParameters(parts: readonly string[]): number {
  return parts.filter((part) => part.startsWith('{')).length;
}

function matchParts(parts: readonly string[], segments: readonly string[]): Map<string, string> | undefined {
  // A volume ID or a network address may contain slashes.
  const isOpenEnded = /^\{(?:volume|cidr)\}$/.test(parts.at(-1) ?? '') && segments.length > parts.length;
  if (parts.length !== segments.length && !isOpenEnded) return undefined;
  const values = new Map<string, string>();
  for (const [index, part] of parts.entries()) {
    const segment = index === parts.length - 1 ? segments.slice(index).join('/') : (segments[index] ?? '');
    if (part.startsWith('{')) values.set(part.slice(1, -1), segment);
    else if (part !== segment) return undefined;
  }
  return values;
}
