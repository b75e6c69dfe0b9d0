import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Caller } from '../../../src/access/caller.ts';
import { Secret } from '../../../src/config/secret.ts';
import { createDoctor } from '../../../src/features/doctor/service.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { guardServices } from '../../../src/graphql/services.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { createScopedStore } from '../../../src/store/scoped-store.ts';
import type { Store } from '../../../src/store/store.ts';
import { createStubServices } from '../../server/access/stub-services.ts';
import { createTestDatabase, openTestStore } from '../../support/database.ts';

let folder: string;
let store: Store;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-doctor-'));
  store = await openTestStore({ url: await createTestDatabase(join(folder, 'hub.db')) });
});

afterEach(async () => {
  await store.close();
  rmSync(folder, { recursive: true });
});

test('doctor shows only links to clusters that the caller may access', async () => {
  const north = { id: 'north', name: 'north', host: '127.0.0.1', port: 1, user: 'root@pam' };
  const diagnosis = { errorCode: null, errorMessage: null, lines: [] };
  const doctor = createDoctor({
    store,
    clusters: [{ ...north, password: new Secret('test-password'), tls: { mode: 'insecure' } }],
    guard: (client) => client,
    listProblems: (scoped, clusterId) => listProblems(scoped, systemClock, clusterId),
    findPolicy: async () => undefined,
    diagnoseBuilds: async () => [],
    diagnoseLinks: async () =>
      ['south', 'west'].map((toClusterId) => {
        const endpoints = [{ address: `entry.${toClusterId}.example:8006`, error: 'No response' }];
        return {
          ...diagnosis,
          fromClusterId: 'north',
          sourceError: null,
          sourceCommands: [],
          toClusterId,
          endpoints,
        };
      }),
    clock: systemClock,
    random: Math.random,
  });
  const diagnoseAs = async (clusters: Caller['clusters']): Promise<string[]> => {
    const caller: Caller = { name: 'operator', role: 'OPERATOR', clusters, tokenId: null };
    const guarded = guardServices(
      { ...createStubServices(), doctor },
      { caller, clock: systemClock, store: createScopedStore(store, { clusters, hub: false }) },
    );
    const checks = (await guarded.doctor?.diagnose('north')) ?? [];
    return checks.filter(({ subject }) => subject === 'link').map(({ message }) => message);
  };
  const south = 'to south: entry.south.example:8006: No response';
  const west = 'to west: entry.west.example:8006: No response';
  expect(
    await Promise.all([diagnoseAs(null), diagnoseAs(['north']), diagnoseAs(['north', 'south'])]),
  ).toEqual([[south, west], [], [south]]);
});
