import { beforeEach, expect, it } from 'vitest';
import {
  createMemoryIdentityStore,
  DuplicateClusterGuard,
  type ClusterIdentityStore,
} from '../../src/inventory/duplicate-clusters.ts';
import type { ProxmoxClient } from '../../src/proxmox/client.ts';
import { getVersion } from '../../src/proxmox/endpoints/nodes.ts';
import { ProxmoxError, type ProxmoxErrorCode } from '../../src/proxmox/errors.ts';
import { ManualClock } from '../support/manual-clock.ts';

/**
 * A fake cluster's reaction to an identity lookup: its CA and first node address, an error, or no response.
 */
type IdentityResponse =
  | { authority: string; ip?: string | null; skipDuplicateCheck?: boolean }
  | { code: ProxmoxErrorCode }
  | 'hang';

const subject = '/CN=Proxmox Virtual Environment/OU=7f0c/O=PVE Cluster Manager CA';
const minute = 60_000;

let clock: ManualClock;
let responses: Record<string, IdentityResponse>;
/** IDs of the clusters whose identity was requested. */
let lookups: string[];
let identities: ClusterIdentityStore;

beforeEach(() => {
  clock = new ManualClock();
  lookups = [];
  identities = createMemoryIdentityStore(['a', 'b', 'c']);
});

/** Creates a fake client that serves the cluster's entry in `responses` and a version. */
function connect(clusterId: string): ProxmoxClient {
  return {
    clusterId,
    isRoot: false,
    clock,
    random: () => 0.5,
    call: async ({ method, path, schema }) => {
      if (path === '/cluster/status') {
        const response = responses[clusterId];
        const ip = typeof response === 'object' && 'ip' in response ? response.ip : '10.0.0.1';
        const members = [
          { type: 'node', name: 'pve2', nodeid: 2, ip: '10.0.0.2' },
          { type: 'node', name: 'pve1', nodeid: 1, ...(ip && { ip }) },
        ];
        return schema.parse(members);
      }
      if (!path.endsWith('/certificates/info'))
        return schema.parse({ version: '9.1', release: '9', repoid: 'x' });
      lookups.push(clusterId);
      const response = responses[clusterId] ?? { code: 'UNREACHABLE' };
      if (response === 'hang') return new Promise(() => undefined);
      if ('authority' in response)
        return schema.parse([{ filename: 'pve-root-ca.pem', subject, fingerprint: response.authority }]);
      const failure = { code: response.code, retryable: 'never' } as const;
      throw new ProxmoxError({ failure, clusterId, method, path, serverMessage: 'no' });
    },
    retryCredentials: () => false,
    certificateEnd: () => undefined,
    close: () => undefined,
  };
}

/** Creates a guard as a newly started server would. */
function open(clusters: Record<string, IdentityResponse>): DuplicateClusterGuard {
  responses = clusters;
  const clients = new Map(Object.keys(clusters).map((id) => [id, connect(id)]));
  const entries = Object.entries(clusters).map(([id, result]) => ({
    id,
    host: `${id}.example`,
    port: 8006,
    skipDuplicateCheck:
      typeof result === 'object' && 'skipDuplicateCheck' in result && result.skipDuplicateCheck,
  }));
  return new DuplicateClusterGuard({ entries, clients, identityStore: identities, clock });
}

/** Returns a function that sends a guarded request and resolves to `ok` or the error code. */
function start(clusters: Record<string, IdentityResponse>) {
  const guard = open(clusters);
  return async (id: string, signal?: AbortSignal): Promise<string> => {
    const pending = getVersion(guard.guard(connect(id)), { signal }).then(
      () => 'ok',
      (error: unknown) => (error instanceof ProxmoxError ? error.code : String(error)),
    );
    return pending;
  };
}

it('the duplicate cluster guard returns the Proxmox client unchanged if skipDuplicateCheck is set', () => {
  const guard = open({
    a: { authority: 'X' },
    b: { authority: 'X', skipDuplicateCheck: true },
    c: { authority: 'X' },
  });
  const client = connect('b');
  expect(guard.guard(client)).toBe(client);
});

it('a cluster that is configured twice is accessible only through its first entry', async () => {
  const request = start({ a: { authority: 'X' }, b: { authority: 'X' }, c: { authority: 'X' } });
  expect(await Promise.all(['c', 'b', 'a'].map((id) => request(id)))).toEqual([
    'SAME_CLUSTER',
    'SAME_CLUSTER',
    'ok',
  ]);
});

it('the error for a duplicate cluster explains how to merge the configuration entries', async () => {
  const guard = open({ a: { authority: 'X' }, b: { authority: 'X' } });
  await expect(getVersion(guard.guard(connect('b')))).rejects.toThrow('host: [a.example, b.example]');
});

it('the duplicate cluster check treats clusters with the same CA but different addresses as distinct', async () => {
  const request = start({ a: { authority: 'X' }, b: { authority: 'X', ip: '10.0.0.9' } });
  expect(await Promise.all(['a', 'b'].map((id) => request(id)))).toEqual(['ok', 'ok']);
});

it('requests to a duplicate cluster are allowed if skipDuplicateCheck is set', async () => {
  const request = start({
    a: { authority: 'X' },
    b: { authority: 'X', skipDuplicateCheck: true },
    c: { authority: 'X' },
  });
  expect(await Promise.all(['a', 'b', 'c'].map((id) => request(id)))).toEqual(['ok', 'ok', 'SAME_CLUSTER']);
});

it('the duplicate cluster check allows requests to a cluster whose identity cannot be read', async () => {
  const request = start({ a: { code: 'FORBIDDEN' }, b: { code: 'NOT_IMPLEMENTED' }, c: { authority: 'X' } });
  expect(await Promise.all(['a', 'b', 'c'].map((id) => request(id)))).toEqual(['ok', 'ok', 'ok']);
});

it('the duplicate cluster check passes connection errors through unchanged', async () => {
  const request = start({ a: { authority: 'X' }, b: { code: 'TLS_UNTRUSTED' } });
  expect(await request('b')).toBe('TLS_UNTRUSTED');
});

it('the duplicate cluster check looks up the identity of a cluster at most once an hour', async () => {
  const request = start({ a: { authority: 'X' }, b: { authority: 'Y' } });
  for (let passed = 0; passed < 59; passed += 1) {
    expect(await Promise.all(['a', 'b', 'b'].map((id) => request(id)))).toEqual(['ok', 'ok', 'ok']);
    await clock.advance(minute);
  }
  expect(lookups.toSorted()).toEqual(['a', 'b']);
  await clock.advance(minute);
  responses = { a: { authority: 'X' }, b: { authority: 'X' } };
  expect(await request('b')).toBe('SAME_CLUSTER');
});

it('the duplicate cluster check skips the identity lookup if only one cluster is configured', async () => {
  expect(await start({ a: { authority: 'X' } })('a')).toBe('ok');
  expect(lookups).toEqual([]);
});

it('the check for duplicate clusters waits only once for an unresponsive cluster', async () => {
  const request = start({ a: 'hang', b: { authority: 'X' } });
  const result = request('b');
  await expect.poll(() => clock.sleeping).toBe(1);
  await clock.advance(15_000);
  expect(await result).toBe('ok');
  // Simulate another server identifying the cluster.
  await identities.write('a', 'X 10.0.0.1');
  expect(await request('b')).toBe('ok');
  await clock.advance(minute);
  expect(await request('b')).toBe('SAME_CLUSTER');
});

it('a duplicate of an unreachable cluster is still detected after a restart', async () => {
  const request = start({ a: { authority: 'X' }, b: { authority: 'X' } });
  expect(await request('a')).toBe('ok');
  expect(await start({ a: { code: 'UNREACHABLE' }, b: { authority: 'X' } })('b')).toBe('SAME_CLUSTER');
});

it.each<IdentityResponse>([{ code: 'TIMEOUT' }, { authority: 'X', ip: null }])(
  "a cluster's stored identity is used if a lookup returns the incomplete result %o",
  async (incomplete) => {
    const request = start({ a: { authority: 'X' }, b: { authority: 'X' } });
    expect(await Promise.all(['a', 'b'].map((id) => request(id)))).toEqual(['ok', 'SAME_CLUSTER']);
    expect(await start({ a: { authority: 'X' }, b: incomplete })('b')).toBe('SAME_CLUSTER');
  },
);

it('the duplicate cluster check retries an incomplete identity lookup after a minute', async () => {
  const request = start({ a: { authority: 'X' }, b: { authority: 'X', ip: null } });
  expect(await Promise.all(['a', 'b'].map((id) => request(id)))).toEqual(['ok', 'ok']);
  responses = { ...responses, b: { authority: 'X' } };
  await clock.advance(minute);
  expect(await request('b')).toBe('SAME_CLUSTER');
});

it('the duplicate cluster check stops waiting for identity lookups when the request is aborted', async () => {
  const controller = new AbortController();
  const result = start({ a: 'hang', b: 'hang' })('b', controller.signal);
  controller.abort(new Error('the server stops'));
  expect(await result).toBe('Error: the server stops');
});
