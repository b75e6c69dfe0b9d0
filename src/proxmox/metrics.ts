import { Histogram, type Registry } from 'prom-client';
import type { ObservedCall } from './http/requester.ts';

/** Upper bounds of the histogram buckets, in seconds. */
const buckets = [0.01, 0.05, 0.1, 0.5, 1, 5, 10, 30, 60];

/** Registers the Proxmox request duration histogram and returns a function that records a request. */
export function createProxmoxMetrics(registry: Registry): (call: ObservedCall) => void {
  const seconds = new Histogram({
    name: 'template_hub_proxmox_request_duration_seconds',
    help: 'Duration of Proxmox requests, by cluster, request class and result code (OK or an error code).',
    labelNames: ['cluster', 'class', 'code'],
    buckets,
    registers: [registry],
  });
  return ({ clusterId: cluster, method, path, code, seconds: took }) =>
    seconds.observe({ cluster, class: classifyRequest(method, path), code }, took);
}

/** Maps a request to a low-cardinality metric label, such as `login` or `task`. */
export function classifyRequest(method: string, path: string): string {
  if (path.startsWith('/access/ticket')) return 'login';
  if (/\/tasks(?:\/|$)/.test(path)) return method === 'GET' ? 'task' : 'stop-task';
  if (method !== 'GET') return 'change';
  if (path.startsWith('/cluster/')) return 'cluster';
  if (/\/(?:qemu|lxc)\/\d+/.test(path)) return 'guest';
  return 'node';
}
