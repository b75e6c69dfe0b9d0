/** Which entries of a clusters file are taken for one cluster, and when they are asked who they are. */
import { beforeEach, expect, it } from 'vitest';
import {
  createMemoryIdentityStore,
  DuplicateClusterGuard,
  type ClusterIdentityStore,
} from '../../src/inventory/duplicate-clusters.ts';
import { ManualClock } from '../../src/lib/manual-clock.ts';
import type { ProxmoxClient } from '../../src/proxmox/client.ts';
import { getVersion } from '../../src/proxmox/endpoints/nodes.ts';
import { ProxmoxError, type ProxmoxErrorCode } from '../../src/proxmox/errors.ts';

/** What a cluster says when it is asked who it is: its authority and its first node's address, a failure, or nothing at all. */
type Said =
  | { authority: string; ip?: string | null; separate?: boolean }
  | { code: ProxmoxErrorCode }
  | 'silence';

const subject = '/CN=Proxmox Virtual Environment/OU=7f0c/O=PVE Cluster Manager CA';
const minute = 60_000;

let clock: ManualClock;
let said: Record<string, Said>;
/** Ids of those that were asked who they are. */
let asked: string[];
let book: ClusterIdentityStore;

beforeEach(() => {
  clock = new ManualClock();
  asked = [];
  book = createMemoryIdentityStore(['a', 'b', 'c']);
});

/** A cluster that answers what `said` has for it, and its version. */
function connect(clusterId: string): ProxmoxClient {
  return {
    clusterId,
    isRoot: false,
    clock,
    random: () => 0.5,
    call: async ({ method, path, schema }) => {
      if (path === '/cluster/status') {
        const answered = said[clusterId];
        const ip = typeof answered === 'object' && 'ip' in answered ? answered.ip : '10.0.0.1';
        const members = [
          { type: 'node', name: 'pve2', nodeid: 2, ip: '10.0.0.2' },
          { type: 'node', name: 'pve1', nodeid: 1, ...(ip && { ip }) },
        ];
        return schema.parse(members);
      }
      if (!path.endsWith('/certificates/info'))
        return schema.parse({ version: '9.1', release: '9', repoid: 'x' });
      asked.push(clusterId);
      const answered = said[clusterId] ?? { code: 'UNREACHABLE' };
      if (answered === 'silence') return new Promise(() => undefined);
      if ('authority' in answered)
        return schema.parse([{ filename: 'pve-root-ca.pem', subject, fingerprint: answered.authority }]);
      const failure = { code: answered.code, retryable: 'never' } as const;
      throw new ProxmoxError({ failure, clusterId, method, path, serverMessage: 'no' });
    },
    certificateEnd: () => undefined,
    close: () => undefined,
  };
}

/** A process with these clusters in its file. */
function open(given: Record<string, Said>): DuplicateClusterGuard {
  said = given;
  const clients = new Map(Object.keys(given).map((id) => [id, connect(id)]));
  const entries = Object.entries(given).map(([id, answer]) => ({
    id,
    host: `${id}.example`,
    port: 8006,
    separate: typeof answer === 'object' && 'separate' in answer && answer.separate,
  }));
  return new DuplicateClusterGuard({ entries, clients, identityStore: book, clock });
}

/** Asks a cluster of such a process for its version: `ok`, or why not. */
function start(given: Record<string, Said>) {
  const guard = open(given);
  return async (id: string, signal?: AbortSignal): Promise<string> => {
    const asking = getVersion(guard.guard(connect(id)), { signal }).then(
      () => 'ok',
      (error: unknown) => (error instanceof ProxmoxError ? error.code : String(error)),
    );
    return asking;
  };
}

it('an entry that is said to stand for itself is left as it is', () => {
  const guard = open({ a: { authority: 'X' }, b: { authority: 'X', separate: true }, c: { authority: 'X' } });
  const client = connect('b');
  expect(guard.guard(client)).toBe(client);
});

it('the first entry in the file is worked with, whoever is asked first', async () => {
  const ask = start({ a: { authority: 'X' }, b: { authority: 'X' }, c: { authority: 'X' } });
  expect(await Promise.all(['c', 'b', 'a'].map((id) => ask(id)))).toEqual([
    'SAME_CLUSTER',
    'SAME_CLUSTER',
    'ok',
  ]);
});

it('who is not worked with is told how both become one entry', async () => {
  const guard = open({ a: { authority: 'X' }, b: { authority: 'X' } });
  await expect(getVersion(guard.guard(connect('b')))).rejects.toThrow('host: [a.example, b.example]');
});

it('laboratories that were copied with their disks are clusters of their own', async () => {
  const ask = start({ a: { authority: 'X' }, b: { authority: 'X', ip: '10.0.0.9' } });
  expect(await Promise.all(['a', 'b'].map((id) => ask(id)))).toEqual(['ok', 'ok']);
});

it('a copy that has everything in common is worked with where its entry says so', async () => {
  const ask = start({ a: { authority: 'X' }, b: { authority: 'X', separate: true }, c: { authority: 'X' } });
  expect(await Promise.all(['a', 'b', 'c'].map((id) => ask(id)))).toEqual(['ok', 'ok', 'SAME_CLUSTER']);
});

it('who cannot tell is not compared', async () => {
  const ask = start({ a: { code: 'FORBIDDEN' }, b: { code: 'NOT_IMPLEMENTED' }, c: { authority: 'X' } });
  expect(await Promise.all(['a', 'b', 'c'].map((id) => ask(id)))).toEqual(['ok', 'ok', 'ok']);
});

it('who is not reached fails as it does without a guard', async () => {
  const ask = start({ a: { authority: 'X' }, b: { code: 'TLS_UNTRUSTED' } });
  expect(await ask('b')).toBe('TLS_UNTRUSTED');
});

it('a cluster is asked once an hour, however much is done with it', async () => {
  const ask = start({ a: { authority: 'X' }, b: { authority: 'Y' } });
  for (let passed = 0; passed < 59; passed += 1) {
    expect(await Promise.all(['a', 'b', 'b'].map((id) => ask(id)))).toEqual(['ok', 'ok', 'ok']);
    await clock.advance(minute);
  }
  expect(asked.toSorted()).toEqual(['a', 'b']);
  await clock.advance(minute);
  said = { a: { authority: 'X' }, b: { authority: 'X' } };
  expect(await ask('b')).toBe('SAME_CLUSTER');
});

it('an only cluster is not asked', async () => {
  expect(await start({ a: { authority: 'X' } })('a')).toBe('ok');
  expect(asked).toEqual([]);
});

it('one that was never heard of keeps the others waiting for seconds, once, and is compared when it is back', async () => {
  const ask = start({ a: 'silence', b: { authority: 'X' } });
  const answer = ask('b');
  await expect.poll(() => clock.sleeping).toBe(1);
  await clock.advance(15_000);
  expect(await answer).toBe('ok');
  // Another server has reached it.
  await book.write('a', 'X 10.0.0.1');
  expect(await ask('b')).toBe('ok');
  await clock.advance(minute);
  expect(await ask('b')).toBe('SAME_CLUSTER');
});

it('what is known outlasts the process: the first entry need not be there', async () => {
  const ask = start({ a: { authority: 'X' }, b: { authority: 'X' } });
  expect(await ask('a')).toBe('ok');
  expect(await start({ a: { code: 'UNREACHABLE' }, b: { authority: 'X' } })('b')).toBe('SAME_CLUSTER');
});

it.each<Said>([{ code: 'TIMEOUT' }, { authority: 'X', ip: null }])(
  'who does not tell after a restart (%o) is taken for what it was',
  async (untold) => {
    const ask = start({ a: { authority: 'X' }, b: { authority: 'X' } });
    expect(await Promise.all(['a', 'b'].map((id) => ask(id)))).toEqual(['ok', 'SAME_CLUSTER']);
    expect(await start({ a: { authority: 'X' }, b: untold })('b')).toBe('SAME_CLUSTER');
  },
);

it('who did not tell is asked again after a minute', async () => {
  const ask = start({ a: { authority: 'X' }, b: { authority: 'X', ip: null } });
  expect(await Promise.all(['a', 'b'].map((id) => ask(id)))).toEqual(['ok', 'ok']);
  said = { ...said, b: { authority: 'X' } };
  await clock.advance(minute);
  expect(await ask('b')).toBe('SAME_CLUSTER');
});

it('who gives up does not wait for others', async () => {
  const leaving = new AbortController();
  const answer = start({ a: 'silence', b: 'silence' })('b', leaving.signal);
  leaving.abort(new Error('the server stops'));
  expect(await answer).toBe('Error: the server stops');
});
