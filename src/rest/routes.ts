import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import type { ExecutionResult } from 'graphql';
import { parseLookupName } from '../domain/lookup-name.ts';
import { documents } from './documents.ts';
import {
  channelParameters,
  clusterParameters,
  listParameters,
  nodesParameters,
  ParameterError,
  readName,
  readParameters,
  readText,
} from './parameters.ts';
import {
  byNameResult,
  listResult,
  nodesResult,
  prefersText,
  readChannel,
  statsResult,
  toNodesResponse,
  type DistributionResult,
} from './responses.ts';

export interface RestResponse {
  readonly status: number;
  readonly json: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** A plain text body. If set, it is sent instead of `json`. */
  readonly text?: string;
}

interface RestRequest {
  /** The undecoded path, without the query string. */
  readonly path: string;
  readonly query: URLSearchParams;
  readonly accept?: string;
}

type Variables = Readonly<Record<string, unknown>>;

/** Executes a GraphQL document for the caller. */
type Execute = (source: string, variables: Variables) => Promise<ExecutionResult>;

export interface RestRoute {
  /**
   * Validates a request. Requests with equal `input` get the same response from `load`.
   * @throws {ParameterError} If a parameter is missing or invalid.
   */
  read(request: RestRequest): {
    readonly input: unknown;
    readonly load: (execute: Execute) => Promise<RestResponse>;
  };
}

/** The REST routes by URL: four from the legacy API and two that look up the template to clone. */
export const restRoutes: Readonly<Record<string, RestRoute>> = {
  '/api/templates': createRoute(readListFilter, listTemplates),
  '/api/templates/nodes': createRoute(readOriginal, showNodes),
  '/api/templates/stats': createRoute(readCluster, showStats),
  '/api/templates/by-name/:name': createRoute(readTemplateName, listByName),
  '/api/templates/resolve/:name': createRoute(readNameRequest, showChannel),
  '/api/families/:family/channels/:channel': createRoute(readChannelRequest, showChannel),
};

function createRoute<Input>(
  readInput: (request: RestRequest) => Input,
  load: (input: Input, execute: Execute) => Promise<RestResponse>,
): RestRoute {
  return {
    read: (request) => {
      const input = readInput(request);
      return { input, load: (execute) => load(input, execute) };
    },
  };
}

/** Returns a result's data. @throws {AggregateError} If the result has errors. */
function requireData({ data, errors }: ExecutionResult): unknown {
  if (errors) throw new AggregateError(errors, errors[0]?.message);
  return data;
}

function jsonResponse(
  status: number,
  value: unknown,
  headers?: Readonly<Record<string, string>>,
): RestResponse {
  return { status, json: JSON.stringify(value), ...(headers && { headers }) };
}

function readListFilter({ query }: RestRequest): Variables {
  const values = readParameters(listParameters, query);
  return {
    clusterId: equals(values.cluster_id),
    clusterIp: values.cluster_id === undefined ? equals(values.cluster_ip) : undefined,
    node: equals(values.node),
    vmid: equals(values.vmid),
    sourceVmid: equals(values.source_vmid),
    isReplica: equals(values.is_replica),
    isClassTemplate: equals(values.is_class_template),
    classId: equals(values.class_id),
  };
}

/** Number of templates per query. Longer lists are read in pages, which bounds memory use. */
const pageSize = 1000;

async function listTemplates(where: Variables, execute: Execute): Promise<RestResponse> {
  const pages: string[] = [];
  for (let after: string | null = null; ;) {
    const result = await execute(documents.list, { where, first: pageSize, after });
    const { nodes, pageInfo } = listResult.parse(requireData(result)).templates;
    if (nodes.length > 0) pages.push(JSON.stringify(nodes).slice(1, -1));
    if (!pageInfo.hasNextPage) return { status: 200, json: `[${pages.join(',')}]` };
    after = pageInfo.endCursor;
    // SQLite is synchronous, so a long list would otherwise block all other requests.
    await yieldToEventLoop();
  }
}

function readTemplateName(request: RestRequest): Variables {
  return { name: readLastSegment(request), ...readCluster(request) };
}

function readLastSegment({ path }: RestRequest): string {
  return decodeName(path.slice(path.lastIndexOf('/') + 1));
}

async function listByName(variables: Variables, execute: Execute): Promise<RestResponse> {
  if (variables['name'] === '') return jsonResponse(404, { error: 'No route matches this path.' });
  const { templatesByName } = byNameResult.parse(requireData(await execute(documents.byName, variables)));
  return jsonResponse(200, templatesByName);
}

function readOriginal(request: RestRequest): Variables {
  if (readText('vmid', request.query) === undefined) throw new ParameterError('vmid parameter required');
  const { vmid } = readParameters(nodesParameters, request.query);
  return { vmid, ...readCluster(request) };
}

async function showNodes(variables: Variables, execute: Execute): Promise<RestResponse> {
  const { nodeDistribution: found } = nodesResult.parse(
    requireData(await execute(documents.nodes, variables)),
  );
  // Unlike GraphQL, the legacy route does not accept the VMID of a replica.
  if (!found || found.templateVmid !== variables['vmid'])
    return jsonResponse(404, { error: 'Original template not found' });
  return jsonResponse(200, toNodesResponse(found), ambiguityWarning(found));
}

async function showStats(variables: Variables, execute: Execute): Promise<RestResponse> {
  const result = await execute(documents.stats, variables);
  return jsonResponse(200, statsResult.parse(requireData(result)));
}

interface ChannelRequest {
  readonly variables: Variables;
  readonly asText: boolean;
}

function readNameRequest(request: RestRequest): ChannelRequest {
  const { name: family, channel } = parseLookupName(readLastSegment(request));
  return readLookup(request, { family, channel });
}

function readChannelRequest(request: RestRequest): ChannelRequest {
  const [, family = '', channel = ''] =
    /^\/api\/families\/([^/]*)\/channels\/([^/]*)$/.exec(request.path) ?? [];
  return readLookup(request, { family: decodeName(family), channel: decodeName(channel) });
}

function readLookup({ query, accept }: RestRequest, subject: Variables): ChannelRequest {
  const { node, cluster_id: clusterId } = readParameters(channelParameters, query);
  if (node === undefined && clusterId === undefined) throw new ParameterError('node or cluster_id required');
  return { variables: { ...subject, node, clusterId }, asText: prefersText(accept) };
}

/** Seconds after which a client should repeat a lookup that was answered with 503. */
const retryHeaders = { 'retry-after': '15' };

/** Handles a channel lookup. A plain-text response contains only the VMID or the error message. */
async function showChannel({ variables, asText }: ChannelRequest, execute: Execute): Promise<RestResponse> {
  const result = readChannel(requireData(await execute(documents.channel, variables)));
  const isFound = 'found' in result;
  const json = isFound
    ? jsonResponse(200, result.found)
    : jsonResponse(
        result.status,
        { error: result.error, code: result.code },
        result.status === 503 ? retryHeaders : undefined,
      );
  const text = isFound ? String(result.found.vmid) : result.error;
  return asText ? { ...json, text } : json;
}

function readCluster({ query }: RestRequest) {
  const { cluster_ip: clusterIp, cluster_id: clusterId } = readParameters(clusterParameters, query);
  return { clusterIp, clusterId };
}

/** Percent-decodes a path segment once. @throws {ParameterError} If it is not valid UTF-8. */
function decodeName(encoded: string): string {
  try {
    return readName(decodeURIComponent(encoded));
  } catch (error) {
    if (error instanceof URIError) throw new ParameterError('name must be percent-encoded UTF-8');
    throw error;
  }
}

/** Builds a Warning header listing the other clusters that have an original template with the same VMID. */
function ambiguityWarning({
  templateVmid,
  otherClusters,
}: DistributionResult): Record<string, string> | undefined {
  if (otherClusters.length === 0) return undefined;
  const names = otherClusters.map((name) => name.replaceAll(/[^\x20-\x7e]|["\\]/g, '?')).join(', ');
  return {
    warning: `299 - "VMID ${templateVmid} also exists in these clusters: ${names}. Specify cluster_id to select one."`,
  };
}

function equals<Value>(value: Value | undefined): { eq: Value } | undefined {
  return value === undefined ? undefined : { eq: value };
}
