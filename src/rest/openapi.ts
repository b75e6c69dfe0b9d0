import { z } from 'zod';
import { channelParameters, clusterParameters, listParameters, nodesParameters } from './parameters.ts';
import { channelResponse, errorResponse, nodesResponse, statsResponse, templateRow } from './responses.ts';

/** A part of the OpenAPI document, such as a JSON Schema (draft 2020-12). */
export type JsonObject = Readonly<Record<string, unknown>>;

/** An OpenAPI 3.1 document. */
export interface OpenApiDocument extends JsonObject {
  readonly openapi: '3.1.1';
  readonly paths: Readonly<Record<string, { readonly get: JsonObject }>>;
  readonly components: { readonly schemas: Readonly<Record<string, JsonObject>> } & JsonObject;
}

const schemas = {
  Template: templateRow,
  Templates: z.array(templateRow).describe('Templates sorted by ascending ID.'),
  NodeMap: nodesResponse.describe('The nodes that host an original template or its replicas.'),
  Channel: channelResponse.describe('The template to clone for the requested name or channel.'),
  Stats: statsResponse.describe(
    'Template counts. Each template is counted in only one category, so a replica of a class template counts as a class template.',
  ),
  Error: errorResponse.describe('An error response.'),
} as const;
type SchemaName = keyof typeof schemas;

/** Generates the OpenAPI document from the zod schemas of the REST parameters and responses. */
export function describeRestApi(basePath = '/'): OpenApiDocument {
  return {
    openapi: '3.1.1',
    info: {
      title: 'Template Hub',
      version: '1.0.0',
      description:
        'Read-only REST endpoints for scripts. The full API is available at /graphql. Blank and unknown parameters are ignored. If a parameter is repeated, the first value is used.',
      license: { name: 'MIT', identifier: 'MIT' },
    },
    servers: [{ url: basePath.replace(/\/$/, '') || '/' }],
    security: [{}, { bearer: [] }, { basic: [] }],
    paths: describePaths(),
    components: { schemas: describeSchemas(), securitySchemes, headers },
  };
}

const lookupFailures = {
  404: describeResponse(
    'Error',
    'The family, channel or node does not exist, or the requested template version is not available on the node.',
  ),
  409: describeResponse('Error', 'Different templates have the requested name.'),
  410: describeResponse('Error', 'The requested template version has been revoked.'),
  503: describeResponse(
    'Error',
    'The template is expected to arrive, or Proxmox cannot clone it on the node at present. Retry after the delay in the Retry-After header.',
  ),
};

function describePaths(): OpenApiDocument['paths'] {
  return {
    '/api/families/{family}/channels/{channel}': describeRead({
      operationId: 'resolveTemplate',
      summary:
        'Find the template to clone for a given family, channel and node. Returns only the VMID if text/plain is requested.',
      parameters: [
        describePathParameter('family', 'Name of a family or, with `latest`, of a template.'),
        describePathParameter('channel', 'Name of a channel, or a specific version of the template family.'),
        ...describeQuery(channelParameters),
      ],
      response: 'Channel',
      others: lookupFailures,
    }),
    '/api/templates/resolve/{name}': describeRead({
      operationId: 'resolveTemplateName',
      summary:
        'Find the template to clone for a given name and node. Returns only the VMID if text/plain is requested.',
      parameters: [
        describePathParameter(
          'name',
          'Name of a template, an alias, or a family with an optional `@channel`.',
        ),
        ...describeQuery(channelParameters),
      ],
      response: 'Channel',
      others: lookupFailures,
    }),
    '/api/templates': describeRead({
      operationId: 'listTemplates',
      summary: 'List the templates that match all filters.',
      parameters: describeQuery(listParameters),
      response: 'Templates',
    }),
    '/api/templates/by-name/{name}': describeRead({
      operationId: 'listTemplatesByName',
      summary: 'List the templates that have a given name, together with their replicas.',
      parameters: [
        describePathParameter(
          'name',
          'The exact template name, percent-encoded once. Encode a slash as %2F.',
        ),
        ...describeQuery(clusterParameters),
      ],
      response: 'Templates',
    }),
    '/api/templates/nodes': describeRead({
      operationId: 'showTemplateNodes',
      summary: 'List the nodes that host an original template or its replicas.',
      parameters: describeQuery(nodesParameters, ['vmid']),
      response: 'NodeMap',
      others: {
        404: describeResponse('Error', 'No original template has the given VMID.'),
      },
      headers: { Warning: { $ref: '#/components/headers/Warning' } },
    }),
    '/api/templates/stats': describeRead({
      operationId: 'showTemplateStats',
      summary: 'Get template counts.',
      parameters: describeQuery(clusterParameters),
      response: 'Stats',
    }),
  };
}

interface RouteDescription {
  readonly operationId: string;
  readonly summary: string;
  readonly parameters: readonly JsonObject[];
  readonly response: SchemaName;
  /** Route-specific responses, by status code. */
  readonly others?: JsonObject;
  readonly headers?: JsonObject;
}

function describeRead({ response, others, headers: own, ...route }: RouteDescription): { get: JsonObject } {
  const tagged = { ETag: { $ref: '#/components/headers/ETag' }, ...own };
  return {
    get: {
      ...route,
      responses: {
        200: { ...describeResponse(response, route.summary), headers: tagged },
        304: { description: 'Not modified: the ETag in If-None-Match is still current.' },
        400: describeResponse('Error', 'A parameter is missing or invalid.'),
        401: describeResponse('Error', 'A valid API token is required.'),
        429: describeResponse(
          'Error',
          'Rate limit exceeded. Retry after the delay in the Retry-After header.',
        ),
        ...others,
        500: describeResponse(
          'Error',
          'Internal server error. Search the server log for the X-Request-Id value.',
        ),
      },
    },
  };
}

function describeResponse(name: SchemaName, description: string): JsonObject {
  const schema = { $ref: `#/components/schemas/${name}` };
  return { description, content: { 'application/json': { schema } } };
}

/** Converts a zod schema into OpenAPI query parameters. */
function describeQuery(parameters: z.ZodObject, required: readonly string[] = []): JsonObject[] {
  return Object.entries(parameters.shape).map(([name, type]) => {
    const { description, $schema: _dialect, ...schema } = z.toJSONSchema(type, jsonSchemaOptions);
    return { name, in: 'query', required: required.includes(name), description, schema };
  });
}

function describeSchemas(): Record<string, JsonObject> {
  const registry = z.registry<{ id: string }>();
  for (const [id, schema] of Object.entries(schemas)) registry.add(schema, { id });
  const generated = z.toJSONSchema(registry, {
    ...jsonSchemaOptions,
    uri: (id) => `#/components/schemas/${id}`,
  }).schemas;
  return Object.fromEntries(
    Object.keys(schemas).map((name) => {
      const { $schema: _dialect, $id: _id, ...schema } = generated[name] ?? {};
      return [name, schema];
    }),
  );
}

/** JSON Schema options that remove the default safe-integer bounds that zod adds to integers. */
const jsonSchemaOptions = {
  override: ({ jsonSchema }: { jsonSchema: z.core.JSONSchema.BaseSchema }) => {
    if (jsonSchema.minimum === Number.MIN_SAFE_INTEGER) delete jsonSchema.minimum;
    if (jsonSchema.maximum === Number.MAX_SAFE_INTEGER) delete jsonSchema.maximum;
  },
};

function describePathParameter(name: string, description: string): JsonObject {
  return { name, in: 'path', required: true, description, schema: { type: 'string', minLength: 1 } };
}

const securitySchemes = {
  bearer: {
    type: 'http',
    scheme: 'bearer',
    description: 'An API token. Required if authentication is enabled.',
  },
  basic: {
    type: 'http',
    scheme: 'basic',
    description: 'HTTP Basic authentication. Send an API token as the password, with any user name.',
  },
} as const;

const headers = {
  ETag: {
    description:
      'Identifies this version of the response. Send it in If-None-Match for a conditional request.',
    schema: { type: 'string' },
  },
  Warning: {
    description:
      'If the request did not specify a cluster, this header lists the other clusters that have an original template with the same VMID.',
    schema: { type: 'string' },
  },
} as const;
