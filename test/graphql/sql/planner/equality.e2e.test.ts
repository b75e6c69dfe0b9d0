import { join } from 'node:path';
import fc from 'fast-check';
import { parse } from 'graphql';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { fillVariables } from '../../../../bench/clients/fill-variables.ts';
import { readDocuments } from '../../../../bench/clients/read-documents.ts';
import { createScopedStore } from '../../../../src/store/scoped-store.ts';
import { createChoice } from '../../../campaigns/fuzz/generate/choice.ts';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';
import { startPostgres, type PostgresServer } from '../../../support/postgres.ts';
import { createComparison, schema, type Comparison } from './comparison.ts';
import { generateDocument, type ArgumentSamples } from './document-generator.ts';
import { seedStore, edgeCaseStrings } from './seed.ts';

/** Queries that real clients send. */
const clientDocuments = readDocuments(
  join(import.meta.dirname, '..', '..', '..', '..', 'bench', 'clients', 'documents.json'),
);
const encode = (text: string) => Buffer.from(text).toString('base64');

describe.each(['sqlite', 'postgresql'] as const)('the SQL planner on %s', (provider) => {
  let server: PostgresServer | undefined;
  let hub: StartedHub;
  let comparison: Comparison;
  let samples: ArgumentSamples;
  beforeAll(async () => {
    if (provider === 'postgresql') server = await startPostgres();
    hub = await startHub({ databaseUrl: await server?.createDatabase('equality') });
    await seedStore(hub.store);
    comparison = createComparison(hub.store);
    samples = await collectSamples();
  }, 60_000);
  afterAll(async () => {
    await hub.close();
    await server?.stop();
  });

  /** Collects existing and nonexistent IDs, cursors, VMIDs and names to use as arguments. */
  async function collectSamples(): Promise<ArgumentSamples> {
    const { data } = await comparison.resolve(
      parse(`{
        templates(first: 100) { nodes { id } }
        byNode: templates(first: 30, orderBy: [{ field: NODE, direction: DESC }]) { edges { cursor } }
        byId: templates(first: 100) { edges { cursor } }
        replicationRuns { nodes { id steps { id } } edges { cursor } }
        clusters(includeRemoved: true) { id nodes { id } }
        classes { id machines { id } }
        templateChanges { nodes { id } }
      }`),
    );
    const found = JSON.stringify(data);
    const all = (key: string) =>
      Array.from(found.matchAll(new RegExp(`"${key}":"([^"]+)"`, 'g')), ([, value]) => value);
    return {
      id: [...all('id'), 'nonsense', '7', 'VGVtcGxhdGU6NDcxMQ=='],
      after: [...all('cursor')],
      before: [...all('cursor')],
      first: [0, 1, 2, 3, 4, 7, 20, 50, 100, 101],
      last: [0, 1, 5],
      vmid: [111, 112, 201, 202, 7000, 7001, 10_001, 4711],
      'nearestTemplate.node': ['pve1', 'pve2', 'pve4', 'nowhere'],
      name: ['ubuntu-22.04-template', 'base', 'gone', ...edgeCaseStrings],
      clusterId: ['cluster1', 'cluster2', 'ünter "q" \\', 'nowhere', null],
      clusterIp: ['10.220.15.249', '10.220.12.6', '10.9.9.9', null],
      databaseId: [1, 2, 5, 8, 4711],
      Int: [0, 1, 111, 112, 201, 7003, -1],
      BigInt: [0, 1, 2 ** 53, '4611686018427387904', '99999999999999999999'],
      String: ['pve1', 'pve2', 'PVE', 'ubuntu', 'e', '%', ...edgeCaseStrings],
      Boolean: [true, false],
      DateTime: ['2024-01-15T10:30:00Z', '2026-01-15T10:02:00.002Z', '0000-01-01T00:00:00Z'],
      ID: ['1', 'VGVtcGxhdGU6MQ=='],
    };
  }

  test.each(clientDocuments)(
    'returns the same result as the resolvers for the query $name',
    async ({ query, variables }) => {
      for (let round = 0; round < 3; round += 1) {
        const placeholders = {
          $CLUSTER: () => `cluster${1 + (round % 2)}`,
          $AFTER: () => round * 3,
          $GID: () => encode(`Template:${round + 1}`),
          $VMID: () => [111, 112, 4711][round] ?? 0,
          $CURSOR: () => encode(query.includes('NAME') ? 'name ["base",5]' : `[${round * 4}]`),
          $RUNCURSOR: () => encode(`[${5 - round}]`),
        };
        expect(await comparison.compare(query, Object(fillVariables(variables, placeholders, round)))).toBe(
          'planned',
        );
      }
    },
  );

  test.each(clientDocuments)(
    'returns the same result as the resolvers when a cluster-restricted caller runs the query $name',
    async ({ query, variables }) => {
      const store = createScopedStore(hub.store, { clusters: ['cluster2'], hub: false });
      const placeholders = {
        $CLUSTER: () => 'cluster1',
        $AFTER: () => 0,
        $GID: () => encode('Template:1'),
        $VMID: () => 111,
        $CURSOR: () => encode(query.includes('NAME') ? 'name ["base",5]' : '[0]'),
        $RUNCURSOR: () => encode('[5]'),
      };
      const filled = Object(fillVariables(variables, placeholders, 1));
      expect(await comparison.compare(query, filled)).toBe('planned');
      expect(await comparison.compare(query, filled, store)).not.toBe('fallback');
    },
  );

  test('returns the same JSON as the resolvers for random queries', { timeout: 300_000 }, async () => {
    const counts = { planned: 0, fallback: 0, rejected: 0, resolved: 0 };
    const scoped = createScopedStore(hub.store, { clusters: ['cluster2'], hub: false });
    await fc.assert(
      fc.asyncProperty(fc.integer(), async (seed) => {
        const { source, variables } = generateDocument(schema, samples, createChoice(seed));
        counts[await comparison.compare(source, variables)] += 1;
        await comparison.compare(source, variables, scoped);
      }),
      { numRuns: Number(process.env['RUNS'] ?? 250), endOnFailure: true },
    );
    expect(counts.planned).toBeGreaterThan(counts.fallback);
  });
});
