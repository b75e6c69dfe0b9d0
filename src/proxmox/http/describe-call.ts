import type { SpanOptions } from '../../telemetry/tracing.ts';
import { isUpid } from '../upid.ts';

/** What a request to Proxmox is called in a trace: its path with the kinds of things in place of their names. Pure. */
export function describeCall(clusterId: string, method: string, path: string): SpanOptions {
  const parts = path.split('/').map((part) => decodeURIComponent(part));
  const upid = parts.find(isUpid);
  const vmid = /\/(?:qemu|lxc)\/(\d+)/.exec(path)?.[1];
  const route = parts.map((part, index) => places[String(parts[index - 1])] ?? part).join('/');
  return {
    name: `${method} ${route}`,
    kind: 'CLIENT',
    about: { cluster: clusterId, ...(vmid && { vmid: Number(vmid) }), ...(upid && { upid }) },
    details: { 'http.request.method': method },
  };
}

/** What stands behind a part of a path. */
const places: Readonly<Record<string, string>> = {
  nodes: '{node}',
  qemu: '{vmid}',
  lxc: '{vmid}',
  tasks: '{upid}',
  storage: '{storage}',
  content: '{volume}',
};
