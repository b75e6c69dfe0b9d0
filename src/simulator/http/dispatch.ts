import { RE2JS } from 're2js';
import { authenticate } from '../access/authentication.ts';
import { checkPermissions } from '../access/authorization.ts';
import type { Identity } from '../access/permissions.ts';
import type { ApiCall, Handlers, RawParameters } from '../api/call.ts';
import type { Endpoint, Route, Router } from '../api/schema.ts';
import { checkParameters } from '../api/validation.ts';
import type { Behaviour } from '../behaviour.ts';
import type { Cluster } from '../engine/cluster.ts';
import { refreshStatistics } from '../engine/statistics.ts';
import { ApiError, HttpError, parameterError, serverError } from '../errors.ts';
import { findPartition } from '../faults.ts';
import {
  type Address,
  checkBody,
  checkMethod,
  checkTransfer,
  parseAddress,
  readParameters,
  receiveBody,
} from './decode.ts';
import { type Format, wrapHttpError, wrapApiError, wrapResult } from './envelope.ts';
import type { RawRequest, SimulatorResponse } from './message.ts';
import { parseUpload, readBoundary } from './multipart.ts';

/** Minimum delay of a 401 response, in milliseconds. */
const unauthorizedTime = 3000;

/** Endpoints that return their rows in no defined order. */
const unorderedLists = new Set([
  'GET /access/acl',
  'GET /access/groups',
  'GET /access/roles',
  'GET /access/users',
  'GET /cluster/ha/resources',
  'GET /cluster/mapping/dir',
  'GET /cluster/mapping/pci',
  'GET /cluster/mapping/usb',
  'GET /nodes',
  'GET /nodes/{node}/lxc',
  'GET /nodes/{node}/network',
  'GET /nodes/{node}/qemu',
  'GET /nodes/{node}/storage',
  'GET /storage',
]);

/** The API of one Proxmox VE version. */
export interface Api {
  readonly router: Router;
  readonly handlers: Handlers;
}

export interface Server {
  readonly cluster: Cluster;
  apiOn(node: string): Api;
}

/** Handles a request received by the node `contacted`. Does not apply connection faults. */
export async function serveRequest(
  server: Server,
  request: RawRequest,
  contacted: string,
): Promise<SimulatorResponse> {
  const { cluster } = server;
  const behaviour = cluster.behaviourOn(contacted);
  if (request.method === 'GET' && request.path === '/') return serveLoginPage(behaviour);
  const started = cluster.clock.now();
  refreshStatistics(cluster);
  const address = parseAddress(request.path);
  const format = address?.format === 'extjs' ? 'extjs' : 'json';
  let response: SimulatorResponse;
  try {
    response = wrapResult(await handleRequest(server, { request, address, contacted }), format, cluster);
  } catch (error) {
    response = wrapError(error, format, { behaviour, clock: cluster.clock, order: cluster.order });
  }
  if (response.status === 401)
    await cluster.clock.sleep(Math.max(0, started + unauthorizedTime - cluster.clock.now()));
  return response;
}

/** Serves only the part of the login page that reveals the version. */
function serveLoginPage(behaviour: Behaviour): SimulatorResponse {
  const body = `<script src="/pve2/js/pvemanagerlib.js?ver=${behaviour.version}"></script>`;
  return {
    status: 200,
    reason: 'OK',
    headers: [
      ['Content-Type', 'text/html'],
      ['Content-Length', String(body.length)],
    ],
    body,
  };
}

function wrapError(
  error: unknown,
  format: Format,
  sender: Pick<Cluster, 'behaviour' | 'clock' | 'order'>,
): SimulatorResponse {
  if (error instanceof HttpError) return wrapHttpError(error, sender.behaviour, sender.clock.now());
  if (error instanceof ApiError) return wrapApiError(error, format, sender);
  throw error;
}

interface Incoming {
  readonly request: RawRequest;
  readonly address: Address | undefined;
  readonly contacted: string;
}

async function handleRequest(server: Server, { request, address, contacted }: Incoming): Promise<unknown> {
  const { cluster } = server;
  const { router, handlers } = server.apiOn(contacted);
  const behaviour = cluster.behaviourOn(contacted);
  checkMethod(request.method);
  checkTransfer(request);
  if (!address) return rejectFileRequest(behaviour, request);
  const { format, segments } = address;
  if (format === undefined) throw new HttpError(501, 'no such uri', 'no such uri');
  const route = router.find(request.method, segments);
  const isOpen = route?.endpoint.permissions?.user === 'world';
  const identity = isOpen ? { user: '' } : authenticate(cluster, request);
  const boundary = readBoundary(request.headers?.['content-type']);
  if (route?.endpoint.path.endsWith('/upload') && boundary !== undefined) {
    checkUploadPermissions(cluster, route, identity);
    const { fields, file } = parseUpload(await receiveBody(request), boundary);
    return execute(server, { route, identity, sent: mergePath(route, fields), contacted, upload: file });
  }
  checkBody(request, behaviour);
  if (format !== 'json' && format !== 'extjs') {
    const text = `no formatter for uri ${address.path}, ${format}`;
    throw new HttpError(501, text, text);
  }
  const sent = await readParameters(request, address, behaviour);
  if (!route || !handlers[route.endpoint.id]) {
    throw new ApiError(501, `Method '${request.method} ${address.path}' not implemented`);
  }
  return execute(server, { route, identity, sent: mergePath(route, sent), contacted });
}

/** Checks privileges before the file is read. The refusal comes from the HTTP layer and has no body. */
function checkUploadPermissions(cluster: Cluster, { endpoint, path }: Route, identity: Identity): void {
  try {
    checkPermissions(endpoint, { cluster, identity, sent: path });
  } catch (error) {
    throw error instanceof ApiError ? new HttpError(error.status, error.message) : error;
  }
}

/** Rejects paths outside the API, because the simulator serves no static files. */
function rejectFileRequest(behaviour: Behaviour, request: RawRequest): never {
  checkBody(request, behaviour);
  const text = `no such file '${request.path.split('?')[0]}'`;
  throw new HttpError(behaviour.brokenJson.status, text, `${text}\n`);
}

/** Adds the path parameters to the query and body parameters. Throws if their values conflict. */
function mergePath(route: Route, sent: RawParameters): RawParameters {
  for (const [name, value] of route.path) {
    const other = sent.get(name);
    if (other !== undefined && String(other) !== value) {
      throw parameterError({
        [name]: 'duplicate parameter (already defined in URI) with conflicting values!',
      });
    }
  }
  return new Map([...sent, ...route.path]);
}

interface AuthorizedCall {
  readonly route: Route;
  readonly identity: Identity;
  readonly sent: RawParameters;
  readonly contacted: string;
  readonly upload?: Buffer;
}

async function execute(
  server: Server,
  { route, identity, sent, contacted, upload }: AuthorizedCall,
): Promise<unknown> {
  const { cluster } = server;
  const { endpoint } = route;
  checkPermissions(endpoint, { cluster, identity, sent });
  const named = String(sent.get('node') ?? contacted);
  const isLocal = !endpoint.proxiedToNodeParam || named === 'localhost' || named === contacted;
  const node = isLocal ? contacted : named;
  if (!cluster.nodes.has(node)) {
    throw serverError(
      `hostname lookup '${node}' failed - failed to get address info for: ${node}: Name or service not known`,
    );
  }
  return forwardCall({ cluster, endpoint, node, contacted, isLocal }, () => {
    const { router, handlers } = server.apiOn(node);
    const own = router.get(endpoint.id);
    if (!own) throw new ApiError(501, `Method '${endpoint.id}' not implemented`);
    const parameters = checkParameters(own, sent, cluster.behaviourOn(node));
    const call: ApiCall = { cluster, identity, node, contacted, parameters, upload };
    const result = handlers[endpoint.id]?.(call);
    return Array.isArray(result) && unorderedLists.has(endpoint.id) ? cluster.order.shuffle(result) : result;
  });
}

/** Timeout of a proxied request, in milliseconds. */
const proxyTimeout = 30_000;

export interface Forwarding {
  readonly cluster: Cluster;
  readonly endpoint: Endpoint;
  /** The node that executes the call, which may differ from the contacted node. */
  readonly node: string;
  readonly contacted: string;
  readonly isLocal: boolean;
}

/**
 * Proxies a call to its node. Fails with 595 if the node is unreachable, or with 596 if its daemon hangs, in
 * which case the call still takes effect.
 */
async function forwardCall(forwarding: Forwarding, work: () => unknown): Promise<unknown> {
  if (!forwarding.isLocal) await requireReachable(forwarding);
  const isForwarded = !forwarding.isLocal || forwarding.endpoint.runsAsRoot;
  if (!isForwarded) return work();
  if (forwarding.endpoint.runsAsRoot) requireDaemon(forwarding);
  if (isHung(forwarding)) return simulateTimeout(forwarding, work);
  return withProxyTimeout(forwarding, work);
}

async function requireReachable({ cluster, node, contacted }: Forwarding): Promise<void> {
  if (!cluster.isUp(node)) throw new HttpError(595, 'No route to host');
  const fault =
    cluster.faults.find('node-unreachable', (candidate) => candidate.node === node) ??
    findPartition(cluster.faults, contacted, node);
  if (!fault) return;
  await cluster.clock.sleep(fault.afterMs);
  throw new HttpError(595, fault.reason);
}

/** Throws HTTP 595 if pvedaemon, which executes privileged API calls, is down on the node. */
function requireDaemon({ cluster, node }: Forwarding): void {
  const isDown = cluster.faults.find(
    'daemon-down',
    (candidate) => candidate.node === undefined || candidate.node === node,
  );
  if (isDown) throw new HttpError(595, 'Connection refused');
}

function isHung({ cluster, endpoint, node }: Forwarding): boolean {
  return (
    cluster.faults.trigger(
      'daemon-hung',
      (fault) =>
        fault.node === node &&
        (fault.method === undefined || fault.method === endpoint.method) &&
        (fault.path === undefined || RE2JS.compile(fault.path).test(endpoint.path)),
    ) !== undefined
  );
}

async function simulateTimeout({ cluster }: Forwarding, work: () => unknown): Promise<never> {
  // The client never receives the result or error.
  const discarded = Promise.resolve().then(work).then(ignore, ignore);
  await Promise.all([cluster.clock.sleep(proxyTimeout), discarded]);
  throw new HttpError(596, 'Connection timed out');
}

/** Responds with status 596 if a call times out. The call itself keeps running. */
async function withProxyTimeout({ cluster }: Forwarding, work: () => unknown): Promise<unknown> {
  const result = work();
  if (!(result instanceof Promise)) return result;
  const done = new AbortController();
  const timeout = cluster.clock.sleep(proxyTimeout, done.signal).then(() => {
    throw new HttpError(596, 'Connection timed out');
  }, ignore);
  try {
    return await Promise.race([result, timeout]);
  } finally {
    done.abort();
  }
}

function ignore(): void {}
