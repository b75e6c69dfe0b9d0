/** Queries the full placement matrix of three clusters, as the dashboard does. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { z } from 'zod';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';
import { startPostgres, type PostgresServer } from '../../../support/postgres.ts';
import { seedMatrix, matrix } from './matrix-seed.ts';

const originals = '{ isReplica: { eq: false }, isClassTemplate: { eq: false }, state: { ne: MISSING } }';
const document = `query ($after: String) {
  templates(first: 100, after: $after, where: ${originals}, orderBy: [{ field: NAME, direction: ASC }]) {
    totalCount
    nodes {
      id databaseId clusterId vmid name node kind state tags diskBytes updatedAt
      placements {
        node status isOriginal vmid reasonCode reason
        template { id databaseId vmid state }
        step { id phase percent bytesPerSecond estimatedEndAt }
      }
    }
    pageInfo { hasNextPage endCursor }
  }
}`;

const responseSchema = z.object({
  templates: z.object({
    nodes: z.array(
      z.object({
        clusterId: z.string(),
        vmid: z.int(),
        node: z.string(),
        placements: z.array(
          z.object({
            node: z.string(),
            status: z.string(),
            isOriginal: z.boolean(),
            vmid: z.int().nullable(),
            template: z.object({ vmid: z.int() }).nullable(),
            step: z.object({ phase: z.string(), percent: z.number() }).nullable(),
          }),
        ),
      }),
    ),
    pageInfo: z.object({ hasNextPage: z.boolean(), endCursor: z.string() }),
  }),
});
type Original = z.output<typeof responseSchema>['templates']['nodes'][number];

describe.each(['sqlite', 'postgresql'] as const)('the GraphQL API on %s', (provider) => {
  let server: PostgresServer | undefined;
  let hub: StartedHub;
  beforeAll(async () => {
    if (provider === 'postgresql') server = await startPostgres();
    hub = await startHub({ empty: true, databaseUrl: await server?.createDatabase('matrix') });
    await seedMatrix(hub.store);
  });
  afterAll(async () => {
    await hub.close();
    await server?.stop();
  });

  test('returns all placements in at most two pages', async () => {
    const found: Original[] = [];
    let after: string | null = null;
    for (let request = 0; request < 2; request += 1) {
      const { data, errors } = await hub.query(document, { after });
      expect(errors).toBeUndefined();
      const { nodes, pageInfo } = responseSchema.parse(data).templates;
      found.push(...nodes);
      after = pageInfo.endCursor;
      expect(pageInfo.hasNextPage).toBe(request === 0);
    }
    const cells = found.flatMap(({ placements }) => placements);
    expect(cells).toHaveLength(matrix.clusters * matrix.nodes * matrix.originals);
    for (const { vmid, node, placements } of found) {
      const [home, ...others] = placements.filter(({ isOriginal }) => isOriginal);
      expect([home, others]).toEqual([expect.objectContaining({ node, vmid, status: 'PRESENT' }), []]);
    }
    for (const { status, vmid, template, step } of cells) {
      expect(template?.vmid ?? null).toBe(vmid);
      expect(template !== null).toBe(status === 'PRESENT');
      expect(step).toEqual(status === 'IN_PROGRESS' ? { phase: 'CLONING', percent: 50 } : null);
    }

    const counts = new Map<string, number>();
    for (const { clusterId, placements } of found)
      for (const { status } of placements)
        counts.set(`${clusterId} ${status}`, (counts.get(`${clusterId} ${status}`) ?? 0) + 1);
    const { data } = await hub.query('{ placementCounts { clusterId status count } }');
    expect(data).toEqual({
      placementCounts: [...counts]
        .toSorted(([a], [b]) => (a < b ? -1 : 1))
        .map(([key, count]) => {
          const [clusterId, status] = key.split(' ');
          return { clusterId, status, count };
        }),
    });
  });

  test('returns one placement for each orphaned replica', async () => {
    const gone = { clusterId: 'lab1', vmid: 9001 };
    const { prisma } = hub.store;
    await prisma.template.updateMany({ where: gone, data: { state: 'MISSING' } });
    const copies = { clusterId: 'lab1', sourceVmid: 9001 };
    await prisma.template.updateMany({ where: copies, data: { state: 'ORPHANED' } });
    const { data } = await hub.query(`{
      template(clusterId: "lab1", vmid: 9001) {
        placements { node }
        replicas { vmid node placements { node vmid status isOriginal template { state } step { id } } }
      }
      placementCounts(clusterId: "lab1") { status count }
    }`);
    const replicas = await prisma.template.findMany({ where: copies, orderBy: { id: 'asc' } });
    expect(replicas).toHaveLength(4);
    const orphan = { status: 'ORPHANED', isOriginal: false, template: { state: 'ORPHANED' }, step: null };
    expect(data?.['template']).toEqual({
      placements: [],
      replicas: replicas.map(({ vmid, node }) => ({ vmid, node, placements: [{ node, vmid, ...orphan }] })),
    });
    expect(data?.['placementCounts']).toContainEqual({ status: 'ORPHANED', count: 4 });
  });

  test('returns placements for the base template of a class', async () => {
    const base = { clusterId: 'lab2', clusterIp: '10.0.0.2', isClassTemplate: true, node: 'node01' };
    const copy = { ...base, vmid: 501, name: 'copy', node: 'node02', isReplica: true, sourceVmid: 500 };
    await hub.store.prisma.template.createMany({ data: [{ ...base, vmid: 500, name: 'base' }, copy] });
    const { data } = await hub.query(
      `{ template(clusterId: "lab2", vmid: 500) { placements { status vmid } } }`,
    );
    expect(data).toMatchObject({
      template: { placements: expect.arrayContaining([{ status: 'PRESENT', vmid: 501 }]) },
    });
  });

  test('rejects deeply nested placement queries as too complex', async () => {
    const cells = (below: string) => `placements { template { source { ${below} } } }`;
    const nested = `{ ${cells(cells('placements { node status isOriginal cloneable required vmid reasonCode reason }'))} }`;
    const { errors } = await hub.query(`{ templates(first: 100, where: ${originals}) { nodes ${nested} } }`);
    expect(errors?.[0]?.extensions['code']).toBe('OPERATION_TOO_COMPLEX');
  });
});
