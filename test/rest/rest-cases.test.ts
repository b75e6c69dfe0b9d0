import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { z } from 'zod';
import { startHub, type StartedHub } from '../server/start-hub.ts';

const rowKeys = [
  'id',
  'name',
  'proxmox_vmid',
  'cluster_ip',
  'node',
  'is_replica',
  'source_vmid',
  'source_node',
  'is_class_template',
  'class_id',
  'last_verified_at',
];
const cases = z
  .array(z.object({ path: z.string(), status: z.number(), body: z.unknown() }))
  .parse(JSON.parse(readFileSync(join(import.meta.dirname, '..', 'data', 'rest-cases.json'), 'utf8')));

describe.each([
  ['with the response cache', 64_000_000],
  ['without the response cache', 0],
])('the REST API %s', (_name, cacheBytes) => {
  let hub: StartedHub;
  beforeAll(async () => {
    hub = await startHub({ settings: { cacheBytes } });
  });
  afterAll(() => hub.close());

  test.each(cases)(
    'responds to GET $path with the expected JSON and a trailing newline',
    async ({ path, status, body }) => {
      for (let repeat = 0; repeat < 2; repeat += 1) {
        const response = await fetch(hub.url + path);
        const text = await response.text();
        const actual: unknown = JSON.parse(text);
        expect(text).toMatch(/[^\n]\n$/);
        expect({ status: response.status, body: actual }).toEqual({ status, body });
        expect(response.headers.get('content-type')).toMatch(/^application\/json/);
        const rows = Array.isArray(actual) ? actual : [];
        for (const row of rows) expect(Object.keys(row)).toEqual(rowKeys);
      }
    },
  );

  test('filters the list by source_vmid', async () => {
    const rows = z.array(z.looseObject({ source_vmid: z.int().nullable() }));
    const list = async (search: string) =>
      rows.parse(await (await fetch(`${hub.url}/api/templates?${search}`)).json());
    const all = await list('');
    expect(await list('source_vmid=401')).toMatchObject([{ proxmox_vmid: 402 }]);
    expect(await list('source_vmid=111')).toEqual(all.filter((row) => row.source_vmid === 111));
    expect(await list('source_vmid=401&is_replica=false')).toEqual([]);
    expect((await fetch(`${hub.url}/api/templates?source_vmid=x`)).status).toBe(400);
  });

  test('returns zero counts from the stats route for an unknown cluster_id', async () => {
    const response = await fetch(`${hub.url}/api/templates/stats?cluster_id=nowhere`);
    expect(response.status).toBe(200);
    expect(await response.json()).toMatchObject({ total_templates: 0, templates_by_node: {} });
  });
});
