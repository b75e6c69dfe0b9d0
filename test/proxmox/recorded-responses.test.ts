import { describe, expect, test } from 'vitest';
import type { ProxmoxClient } from '../../src/proxmox/client.ts';
import { getPermissions } from '../../src/proxmox/endpoints/access.ts';
import { listClusterResources } from '../../src/proxmox/endpoints/cluster-resources.ts';
import { getClusterStatus } from '../../src/proxmox/endpoints/cluster.ts';
import { getGuestConfig, updateGuestConfig } from '../../src/proxmox/endpoints/guest-config.ts';
import * as guestTasks from '../../src/proxmox/endpoints/guest-tasks.ts';
import { getGuestStatus, listGuests } from '../../src/proxmox/endpoints/guests.ts';
import { getVersion } from '../../src/proxmox/endpoints/nodes.ts';
import { listStorageDefinitions } from '../../src/proxmox/endpoints/storages.ts';
import * as tasks from '../../src/proxmox/endpoints/tasks.ts';
import { probeVmid } from '../../src/proxmox/endpoints/vmids.ts';
import type { GuestAddress } from '../../src/proxmox/guests/address.ts';
import { createTestClient, readRequest, recorded, toResponse, type Exchange } from './support/recorded.ts';

interface RecordedRequest {
  client: ProxmoxClient;
  /** Path parameters: the node, then the VMID or UPID. */
  captures: string[];
  parameters: URLSearchParams;
}

type EndpointCall = (sent: RecordedRequest) => Promise<unknown>;

/** Maps recorded requests to endpoint functions. In paths, `N` is a node, `V` a VMID and `U` a UPID. */
const endpointCalls: Readonly<Record<string, EndpointCall>> = {
  'GET /version': ({ client }) => getVersion(client),
  'GET /cluster/status': ({ client }) => getClusterStatus(client),
  'GET /cluster/resources': ({ client, parameters }) =>
    listClusterResources(client, { type: oneOf(parameters.get('type'), ['vm', 'node', 'storage']) }),
  'GET /cluster/nextid': ({ client, parameters }) => probeVmid(client, digits(parameters.get('vmid')) ?? 0),
  'GET /storage': ({ client }) => listStorageDefinitions(client),
  'GET /access/permissions': ({ client }) => getPermissions(client),
  'GET /nodes/N/qemu': ({ client, captures: [node = ''] }) => listGuests(client, { kind: 'qemu', node }),
  'GET /nodes/N/tasks': ({ client, captures: [node = ''] }) => tasks.listNodeTasks(client, node),
  'GET /nodes/N/tasks/U/status': ({ client, captures }) => tasks.getTaskStatus(client, captures[1] ?? ''),
  'GET /nodes/N/tasks/U/log': ({ client, captures }) => tasks.getTaskLog(client, captures[1] ?? ''),
  'DELETE /nodes/N/tasks/U': ({ client, captures }) => tasks.stopTask(client, captures[1] ?? ''),
  'GET /nodes/N/qemu/V/config': ({ client, captures }) => getGuestConfig(client, vm(captures)),
  'GET /nodes/N/qemu/V/status/current': ({ client, captures }) => getGuestStatus(client, vm(captures)),
  'PUT /nodes/N/qemu/V/config': ({ client, captures, parameters }) =>
    updateGuestConfig(client, vm(captures), { set: Object.fromEntries(parameters) }),
  'DELETE /nodes/N/qemu/V': ({ client, captures }) => guestTasks.deleteGuest(client, vm(captures)),
  'POST /nodes/N/qemu/V/clone': ({ client, captures, parameters }) =>
    guestTasks.cloneGuest(client, vm(captures), { newid: digits(parameters.get('newid')) ?? 0 }),
  'POST /nodes/N/qemu/V/migrate': ({ client, captures, parameters }) =>
    guestTasks.migrateGuest(client, vm(captures), { target: parameters.get('target') ?? '' }),
  'POST /nodes/N/qemu/V/template': ({ client, captures }) =>
    guestTasks.convertToTemplate(client, vm(captures)),
  'POST /nodes/N/qemu/V/snapshot': ({ client, captures }) =>
    guestTasks.createSnapshot(client, vm(captures), { snapname: 's1' }),
  'POST /nodes/N/qemu/V/status/start': ({ client, captures }) => guestTasks.startGuest(client, vm(captures)),
  'POST /nodes/N/qemu/V/status/stop': ({ client, captures }) => guestTasks.stopGuest(client, vm(captures)),
};

const successful = recorded.filter(({ response }) => response.status === 200).filter(findEndpointCall);

describe.each(['8.4.21', '9.2.11'])('recorded responses from Proxmox VE %s', (version) => {
  const ofVersion = successful.filter(({ pve }) => pve === version);

  test.each(
    ofVersion.map((found) => [`${found.note}: ${found.request.method} ${found.request.path}`, found]),
  )('the client parses the response to "%s"', async (_name, found) => {
    const { result, sent } = await replay(found);
    expect(sent.method).toBe(found.request.method);
    expect(sent.parts).toEqual(readRequest(found.request).parts.filter((part) => part !== ''));
    if (result !== undefined && result !== null) expect(preservesIdentifiers(result, found)).toBe(true);
  });

  test('the recording includes more than 80 successful requests', () => {
    expect(ofVersion.length).toBeGreaterThan(80);
  });
});

test('the recorded Proxmox responses cover every endpoint under test', () => {
  const seen = new Set(successful.map((found) => getKey(found).key));
  expect(Object.keys(endpointCalls).filter((key) => !seen.has(key))).toEqual([]);
});

test('the Proxmox client parses the disks and description of a recorded template', async () => {
  const found = recorded.find(
    ({ note, request }) => request.path.endsWith('/9000/config') && note.includes('template'),
  );
  const { result } = await replay(required(found));
  expect(result).toMatchObject({
    name: 'tmpl-a',
    template: true,
    tags: ['lab', 'base'],
    description: 'hello\nworld',
    memory: 64,
    createdAt: 1795381568,
    disks: [
      {
        drive: 'scsi0',
        storage: 'local',
        volume: 'local:9000/base-9000-disk-0.qcow2',
        size: 2 ** 30,
        base: true,
      },
    ],
  });
});

test('the Proxmox client leaves the template flag undefined for a new guest that has no statistics yet', async () => {
  const young = recorded.find(
    ({ response: { body }, request }) =>
      request.path.includes('/cluster/resources') && JSON.stringify(body).includes('"unknown"'),
  );
  const { client } = createTestClient(async () => toResponse(required(young)));
  const { guests } = await listClusterResources(client);
  const unknown = guests.filter(({ status }) => status === 'unknown');
  expect(unknown.length).toBeGreaterThan(0);
  expect(unknown.every(({ template }) => template === undefined)).toBe(true);
});

async function replay(found: Exchange) {
  const { client, requests } = createTestClient(async () => toResponse(found));
  const { key, captures } = getKey(found);
  const { parameters } = readRequest(found.request);
  const result = await endpointCalls[key]?.({ client, captures, parameters });
  return { result, sent: readRequest(required(requests[0])) };
}

function findEndpointCall(found: Exchange): boolean {
  // The client asks only about a given VMID.
  if (found.request.path.endsWith('/cluster/nextid')) return false;
  return !found.request.path.startsWith('/api2/extjs') && getKey(found).key in endpointCalls;
}

function getKey({ request }: Exchange): { key: string; captures: string[] } {
  const { parts } = readRequest(request);
  const captures: string[] = [];
  const masked = parts
    .filter((part) => part !== '')
    .map((part, index, all) => mask(part, all[index - 1], captures));
  return { key: `${request.method} /${masked.join('/')}`, captures };
}

function mask(part: string, before: string | undefined, captures: string[]): string {
  const letter = { nodes: 'N', qemu: 'V', tasks: 'U' }[before ?? ''];
  if (letter === undefined) return part;
  captures.push(part);
  return letter;
}

/** Checks that every identifier in the parsed result occurs in the recorded response. */
function preservesIdentifiers(result: unknown, found: Exchange): boolean {
  const body = JSON.stringify(found.response.body);
  const ids =
    JSON.stringify(result).match(/(?<="(?:vmid|node|upid|storage|digest|volume)":"?)[^",}]+/g) ?? [];
  return ids.every((id) => body.includes(id));
}

function vm([node = '', vmid]: string[]): GuestAddress {
  return { kind: 'qemu', node, vmid: Number(vmid) };
}

function digits(value: string | null): number | undefined {
  return value === null ? undefined : Number(value);
}

function oneOf<const Choice extends string>(
  value: string | null,
  choices: readonly Choice[],
): Choice | undefined {
  return choices.find((choice) => choice === value);
}

function required<Value>(value: Value | undefined): Value {
  if (value === undefined) throw new Error('The recording required by this test is missing');
  return value;
}
