/** Library users call `loadConfig` without the feature schemas. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { loadConfig } from '../../src/config/loader.ts';

test('loadConfig returns policies, families and link rules unchanged if it is given no validation schemas', () => {
  const folder = mkdtempSync(join(tmpdir(), 'hub-config-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const token = 'hub@pve!hub=1';
  const replication = { mode: 'ON_DEMAND' };
  const rules = { templates: { include: { names: ['debian-*'] } } };
  const families = [{ name: 'debian', originals: { names: ['debian-*'] }, version: { from: 'CREATED' } }];
  const clusters = ['lab', 'edge'].map((id) => ({ id, host: id, token, replication }));
  const links = [{ from: 'lab', to: 'edge', token, ...rules }];
  writeFileSync(join(folder, 'clusters.json'), JSON.stringify({ clusters, families, links }));

  expect(loadConfig({ environment: {}, folder })).toMatchObject({
    clusters: [{ replication }, { replication }],
    families,
    links: [{ rules }],
  });
});
