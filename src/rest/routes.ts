import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import type { GraphqlContext } from '../graphql/context.ts';
import type { OperationResult, Executor } from '../graphql/execution/executor.ts';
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
  emptyStats,
  extractList,
  extractPage,
  nodesResult,
  prefersText,
  readChannel,
  statsResult,
  toNodesResponse,
  type DistributionResult,
  type SerializedRows,
} from './responses.ts';

export interface RestResponse {
  readonly status: number;
  /** The JSON body. Large bodies are streamed in chunks that are loaded on demand. */
  readonly json: string | AsyncIterable<string>;
  readonly headers?: Readonly<Record<string, string>>;
  /** A plain text body. If set, it is sent instead of `json`. */
  readonly text?: string;
}

export interface RestRequest {
  /** The undecoded path, without the query string. */
  readonly path: string;
  readonly query: URLSearchParams;
  readonly accept?: string;
  readonly context: GraphqlContext;
  readonly signal?: AbortSignal;
}

export interface RestRoute {
  /** Prisma models that the route reads. */
  readonly models: readonly string[];
  /** Handles a request. Client errors become responses; server errors are thrown. */
  handle(request: RestRequest): Promise<RestResponse>;
}

/** The REST routes: four from the legacy API and one that looks up the template of a release channel. */
export type RestRoutes = Readonly<Record<'list' | 'nodes' | 'stats' | 'byName' | 'channel', RestRoute>>;

const templateModels = ['Template', 'Cluster', 'Class', 'Node', 'FamilyVersion'];

/** Creates the REST routes, each backed by a GraphQL document. */
export function createRestRoutes(executor: Executor): RestRoutes {
  return {
    list: createRoute(executor, documents.list, templateModels, listTemplates),
    nodes: createRoute(executor, documents.nodes, templateModels, showNodes),
    stats: createRoute(executor, documents.stats, templateModels, showStats),
    byName: createRoute(executor, documents.byName, templateModels, listByName),
    channel: createRoute(executor, documents.channel, [], showChannel),
  };
}

/** Thrown if the GraphQL query fails with `CLUSTER_NOT_FOUND`. */
class UnknownClusterError extends Error {}

/** Executes the route's GraphQL document and returns the result as JSON. */
type RunDocument = (variables: Record<string, unknown>, request: RestRequest) => Promise<string>;

function createRoute(
  executor: Executor,
  source: string,
  models: readonly string[],
  work: (run: RunDocument, request: RestRequest) => Promise<RestResponse>,
): RestRoute {
  const operation = executor.prepare(source);
  if ('errors' in operation)
    throw new AggregateError(operation.errors, 'The GraphQL document of a REST route failed validation');
  const run: RunDocument = async (variables, { context, signal }) =>
    serializeResult(await executor.execute(operation, { variables, context, signal }));
  return {
    models,
    handle: async (request) => {
      try {
        return await work(run, request);
      } catch (error) {
        if (error instanceof ParameterError) return jsonResponse(400, { error: error.message });
        throw error;
      }
    },
  };
}

function serializeResult(result: OperationResult): string {
  const { errors } = result.result;
  if (errors?.some(({ extensions }) => extensions['code'] === 'CLUSTER_NOT_FOUND'))
    throw new UnknownClusterError();
  if (errors) throw new AggregateError(errors, errors[0]?.message);
  return JSON.stringify(result.result);
}

function jsonResponse(
  status: number,
  value: unknown,
  headers?: Readonly<Record<string, string>>,
): RestResponse {
  return { status, json: JSON.stringify(value), ...(headers && { headers }) };
}

/** Number of templates per response chunk. Longer lists are streamed to avoid blocking other requests. */
const batchSize = 1000;

async function listTemplates(run: RunDocument, request: RestRequest): Promise<RestResponse> {
  const values = readParameters(listParameters, request.query);
  const where = {
    state: { ne: 'MISSING' },
    clusterId: equals(values.cluster_id),
    clusterIp: values.cluster_id === undefined ? equals(values.cluster_ip) : undefined,
    node: equals(values.node),
    vmid: equals(values.vmid),
    isReplica: equals(values.is_replica),
    isClassTemplate: equals(values.is_class_template),
    classId: equals(values.class_id),
  };
  const read = async (after: string | null) =>
    extractPage(await run({ where, first: batchSize, after }, request));
  const first = await read(null);
  return { status: 200, json: first.next === null ? `[${first.text}]` : writePages(first, read) };
}

async function* writePages(
  first: SerializedRows,
  read: (after: string | null) => Promise<SerializedRows>,
): AsyncGenerator<string> {
  yield `[${first.text}`;
  for (let { next } = first; next !== null;) {
    // Without yielding, a fast client would block all other requests until the list ends.
    await yieldToEventLoop();
    const page = await read(next);
    if (page.text !== '') yield `,${page.text}`;
    ({ next } = page);
  }
  yield ']';
}

async function listByName(run: RunDocument, request: RestRequest): Promise<RestResponse> {
  const name = decodeName(request.path.slice(request.path.lastIndexOf('/') + 1));
  if (name === '') return jsonResponse(404, { error: 'No route matches this path.' });
  return { status: 200, json: `[${extractList(await run({ name, ...readCluster(request) }, request))}]` };
}

async function showNodes(run: RunDocument, request: RestRequest): Promise<RestResponse> {
  if (readText('vmid', request.query) === undefined) throw new ParameterError('vmid parameter required');
  const { vmid } = readParameters(nodesParameters, request.query);
  const result = await run({ vmid, ...readCluster(request) }, request);
  const { nodeDistribution: found } = nodesResult.parse(JSON.parse(result)).data;
  if (!found) return jsonResponse(404, { error: 'Original template not found' });
  return jsonResponse(200, toNodesResponse(found), ambiguityWarning(found));
}

/** Returns template counts. For compatibility with the legacy API, an unknown cluster has zero counts. */
async function showStats(run: RunDocument, request: RestRequest): Promise<RestResponse> {
  try {
    return jsonResponse(200, statsResult.parse(JSON.parse(await run(readCluster(request), request))));
  } catch (error) {
    if (error instanceof UnknownClusterError) return jsonResponse(200, emptyStats);
    throw error;
  }
}

/** Handles a channel lookup. A plain-text response contains only the VMID or the error message. */
async function showChannel(run: RunDocument, request: RestRequest): Promise<RestResponse> {
  const { node, cluster_id: clusterId } = readParameters(channelParameters, request.query);
  if (node === undefined && clusterId === undefined) throw new ParameterError('node or cluster_id required');
  const [, family = '', channel = ''] =
    /^\/api\/families\/([^/]*)\/channels\/([^/]*)$/.exec(request.path) ?? [];
  const names = { family: decodeName(family), channel: decodeName(channel) };
  const result = readChannel(await run({ ...names, node, clusterId }, request));
  const isFound = 'found' in result;
  const json = isFound
    ? jsonResponse(200, result.found)
    : jsonResponse(result.status, { error: result.error, code: result.code });
  const text = isFound ? String(result.found.vmid) : result.error;
  return prefersText(request.accept) ? { ...json, text } : json;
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
