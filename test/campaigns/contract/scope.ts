import type { Json } from './json.ts';
import type { RecordedRequest } from './line-formats.ts';

/** Endpoints that the simulator must support, as `METHOD path`. `*` matches one segment. */
const SUPPORTED: readonly string[] = [
  'GET /',
  'GET|POST /access/ticket',
  'GET /access/permissions',
  'GET|POST /access/users',
  'GET|PUT|DELETE /access/users/*',
  'GET /access/users/*/token',
  'GET|POST|PUT|DELETE /access/users/*/token/*',
  'GET|POST /access/roles',
  'GET|PUT|DELETE /access/roles/*',
  'GET|PUT /access/acl',
  'GET /version',
  'GET /cluster/status',
  'GET /cluster/resources',
  'GET /cluster/nextid',
  'GET|PUT /cluster/options',
  'GET /cluster/tasks',
  'GET|POST|PUT|DELETE /pools',
  'GET|PUT|DELETE /pools/*',
  'GET /storage',
  'GET|DELETE /storage/*',
  'GET /nodes',
  'GET /nodes/*/status',
  'GET /nodes/*/version',
  'GET /nodes/*/storage',
  'GET /nodes/*/storage/*/status',
  'GET /nodes/*/storage/*/content',
  'GET|DELETE /nodes/*/storage/*/content/*',
  'GET /nodes/*/disks/lvmthin',
  'POST /nodes/*/storage/*/download-url',
  'POST /nodes/*/storage/*/upload',
  'GET /nodes/*/query-url-metadata',
  'GET /nodes/*/tasks',
  'GET|DELETE /nodes/*/tasks/*',
  'GET /nodes/*/tasks/*/status',
  'GET /nodes/*/tasks/*/log',
  'GET|POST /nodes/*/qemu',
  'DELETE /nodes/*/qemu/*',
  'GET|PUT|POST /nodes/*/qemu/*/config',
  'POST /nodes/*/qemu/*/clone',
  'POST /nodes/*/qemu/*/template',
  'GET|POST /nodes/*/qemu/*/migrate',
  'POST /nodes/*/qemu/*/remote_migrate',
  'POST /nodes/*/lxc/*/remote_migrate',
  'GET /nodes/*/qemu/*/status/current',
  'POST /nodes/*/qemu/*/status/start',
  'POST /nodes/*/qemu/*/status/stop',
  'POST /nodes/*/qemu/*/status/shutdown',
  'PUT /nodes/*/qemu/*/resize',
  'GET /nodes/*/qemu/*/feature',
  'POST /nodes/*/qemu/*/move_disk',
  'POST /nodes/*/lxc/*/move_volume',
];

const PATTERNS = SUPPORTED.map((entry) => {
  const [methods = '', path = ''] = entry.split(' ');
  return { methods: methods.split('|'), segments: split(path) };
});

export function isSupported(request: Pick<RecordedRequest, 'method' | 'path'>): boolean {
  // A volume ID counts as one segment, although it may contain slashes.
  const path = (request.path.split('?')[0] ?? '').replace(/\/content\/.+/, '/content/volume');
  const [, ...segments] = split(path.replace(/^\/api2/, ''));
  return PATTERNS.some(
    (pattern) =>
      pattern.methods.includes(request.method) &&
      pattern.segments.length === segments.length &&
      pattern.segments.every((expected, index) => expected === '*' || expected === segments[index]),
  );
}

/** Returns the UPID from a response that started a task. */
export function announcedUpid(body: Json): string | undefined {
  if (body === null || typeof body !== 'object' || Array.isArray(body)) return undefined;
  const { data } = body;
  return typeof data === 'string' && data.startsWith('UPID:') ? data : undefined;
}

/** Returns the decoded UPID from the path of a task request. */
export function requestedUpid(path: string): string | undefined {
  const segment = /\/tasks\/([^/?]+)/.exec(path)?.[1];
  if (segment === undefined) return undefined;
  const upid = decodeSegment(segment);
  return upid.startsWith('UPID:') ? upid : undefined;
}

function decodeSegment(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch (error) {
    if (error instanceof URIError) return segment;
    throw error;
  }
}

function split(path: string): string[] {
  return path.split('/').filter((segment) => segment !== '');
}
