import { hash } from 'node:crypto';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import { ProxmoxError, type ProxmoxErrorCode } from '../../../src/proxmox/errors.ts';
import type { Call } from '../../../src/proxmox/http/call.ts';
import { ManualClock } from '../../support/manual-clock.ts';

/** A guest of the fake cluster. `stale` overrides its fields in `/cluster/resources`. */
export interface FakeGuest {
  vmid: number;
  node: string;
  kind?: 'qemu' | 'lxc';
  name?: string;
  template?: boolean;
  tags?: string;
  pool?: string;
  lock?: string;
  config?: Record<string, unknown>;
  stale?: Record<string, unknown>;
  /** Omits the guest from lists, as missing privileges would. */
  hidden?: boolean;
}

export interface FakeNode {
  name: string;
  online?: boolean;
  status?: string;
}

/** An in-memory cluster that serves scan requests. Tests modify its fields directly. */
export class FakeCluster {
  readonly clock = new ManualClock();
  readonly calls: string[] = [];
  /** The requests for firewalls, which are all empty. They are not among the `calls`. */
  readonly firewallCalls: string[] = [];
  nodes: FakeNode[] = [{ name: 'pve1' }, { name: 'pve2' }, { name: 'pve3' }];
  guests: FakeGuest[] = [];
  storages: Record<string, unknown>[] = [];
  /** The rows of the nodes' task lists. */
  tasks: { node: string; upid: string }[] = [];
  quorate = 1;
  /** Epoch milliseconds. */
  certificateEnd: number | undefined;
  /** The caller's privileges by ACL path. */
  permissions: Record<string, Record<string, number>> = {
    '/': { 'Sys.Audit': 1 },
    '/vms': { 'VM.Audit': 1 },
    '/storage': { 'Datastore.Audit': 1 },
  };
  /** Errors to inject, by path prefix. */
  faults = new Map<string, ProxmoxErrorCode>();
  readonly id: string;

  constructor(id = 'lab') {
    this.id = id;
  }

  get client(): ProxmoxClient {
    return {
      clusterId: this.id,
      isRoot: false,
      clock: this.clock,
      random: () => 0.5,
      call: async (call) => this.#respond(call),
      retryCredentials: () => false,
      certificateEnd: () => this.certificateEnd,
      close: () => undefined,
    };
  }

  /** Returns the recorded request paths, sorted, and clears them. */
  takeCalls(): string[] {
    return this.calls.splice(0).sort();
  }

  #respond<Result>(call: Call<Result>): Result {
    const query = call.parameters?.['vmid'];
    const path = query === undefined ? call.path : `${call.path}?vmid=${String(query)}`;
    const isFirewall = path.includes('/firewall/');
    (isFirewall ? this.firewallCalls : this.calls).push(path);
    call.signal?.throwIfAborted();
    for (const [begin, code] of this.faults) if (path.startsWith(begin)) throw this.#error(code, call);
    if (isFirewall) return call.schema.parse(path.endsWith('/options') ? {} : []);
    return call.schema.parse(this.#data(path, call));
  }

  #data(path: string, call: Call<unknown>): unknown {
    if (path === '/cluster/resources') return this.#resources();
    if (path === '/cluster/status') return this.#status();
    if (path === '/access/permissions') return this.permissions;
    if (path.endsWith('/version')) return { version: '8.4.21', release: '8.4', repoid: 'abc' };
    if (path.startsWith('/cluster/nextid')) {
      const vmid = Number(call.parameters?.['vmid']);
      if (this.guests.some((guest) => guest.vmid === vmid)) throw this.#error('VMID_TAKEN', call);
      return String(vmid);
    }
    const [, , node, kind, vmid] = path.split('/');
    if (kind === 'tasks') return this.tasks.filter((task) => task.node === node);
    const guests = this.guests.filter((guest) => guest.node === node && (guest.kind ?? 'qemu') === kind);
    if (vmid === undefined) return guests.filter(({ hidden }) => !hidden).map(describeLive);
    const guest = guests.find((candidate) => String(candidate.vmid) === vmid);
    if (!guest) throw this.#error('GUEST_NOT_FOUND', call);
    const config = {
      ...(guest.template && { template: 1 }),
      name: guest.name,
      tags: guest.tags,
      ...guest.config,
    };
    return { digest: hash('sha1', JSON.stringify(config)), ...config };
  }

  #resources(): unknown[] {
    const nodes = this.nodes.map(({ name, online = true, status }) => ({
      type: 'node',
      node: name,
      status: status ?? (online ? 'online' : 'offline'),
      maxcpu: 8,
      maxmem: 2 ** 35,
      mem: 2 ** 30,
    }));
    const guests = this.guests
      .filter(({ hidden }) => !hidden)
      .map(({ stale, pool, ...guest }) => ({
        ...describeLive(guest),
        type: guest.kind ?? 'qemu',
        node: guest.node,
        pool,
        ...stale,
      }));
    return [...nodes, ...guests, ...this.storages.map((storage) => ({ type: 'storage', ...storage }))];
  }

  #status(): unknown[] {
    const nodes = this.nodes.map(({ name, online = true }, index) => ({
      type: 'node',
      name,
      nodeid: index + 1,
      online: online ? 1 : 0,
    }));
    return [{ type: 'cluster', name: 'fake', quorate: this.quorate }, ...nodes];
  }

  #error(code: ProxmoxErrorCode, { method, path }: Call<unknown>): ProxmoxError {
    const failure = { code, retryable: 'safe' as const };
    return new ProxmoxError({ failure, clusterId: this.id, method, path, serverMessage: `fake ${code}` });
  }
}

function describeLive({ vmid, name, template = false, tags, lock }: FakeGuest): Record<string, unknown> {
  return {
    vmid,
    name,
    template: template ? 1 : 0,
    status: 'stopped',
    tags,
    lock,
    maxdisk: 2 ** 30,
    // `/cluster/resources` uses `maxcpu`; per-node lists use `cpus`.
    maxcpu: 2,
    cpus: 2,
  };
}

/** A row of `/cluster/resources` for a local directory storage. */
export function localStorage(node: string, name = 'local'): Record<string, unknown> {
  const content = 'images,rootdir,iso';
  const size = { disk: 10 * 2 ** 30, maxdisk: 500 * 2 ** 30 };
  return { storage: name, node, status: 'available', shared: 0, plugintype: 'dir', content, ...size };
}

/** A template with one disk on `local`. */
export function fakeTemplate(vmid: number, node: string, more: Partial<FakeGuest> = {}): FakeGuest {
  const config = {
    scsi0: `local:${vmid}/base-${vmid}-disk-0.qcow2,size=10G`,
    smbios1: `uuid=${vmid}-uuid`,
    meta: 'creation-qemu=9.0.2,ctime=1700000000',
    ...more.config,
  };
  return { vmid, node, name: `t${vmid}`, template: true, ...more, config };
}
