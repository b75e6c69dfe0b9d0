/** Verifies the REST contract end to end with `import` and `serve --offline`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { openCliSession } from '../../session.ts';
import { findSample, legacyClusters, runHubInProcess } from '../../support.ts';

const caseSchema = z.object({ path: z.string(), status: z.int(), body: z.unknown() });
const cases = z
  .array(caseSchema)
  .parse(
    JSON.parse(readFileSync(join(import.meta.dirname, '..', '..', '..', 'data', 'rest-cases.json'), 'utf8')),
  );

const session = openCliSession();
let url = '';

beforeAll(async () => {
  writeFileSync(join(session.folder, 'clusters.json'), JSON.stringify(legacyClusters));
  const imported = await runHubInProcess(
    ['import', findSample('lab_portal'), '--clusters', 'clusters.json'],
    session,
  );
  expect(imported).toMatchObject({ code: 0, stderr: '' });
  ({ url } = await session.serve(['--offline']));
});

afterAll(() => session.close());

describe('`template-hub serve --offline` with imported data', () => {
  it.each(cases)('returns the expected response for $path', async ({ path, status, body }) => {
    const response = await fetch(`${url}${path}`);
    const text = await response.text();
    expect(response.status).toBe(status);
    expect(JSON.parse(text)).toEqual(body);
    if (Array.isArray(body)) expect(text.trimEnd()).toBe(JSON.stringify(body));
  });

  it('responds to requests from CLI commands that are run with --server', async () => {
    const { code, stdout } = await runHubInProcess(['stats', '--server', url, '--json'], session);
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ totalTemplates: 36, originalTemplates: 25 });
    const shown = await runHubInProcess(['template', 'nodes', '112', '--server', url], session);
    expect(shown.stdout).toMatch(/^Windows 11 Pro \(112\) in cluster1\n/);
  });

  it('returns the error code OFFLINE for operations that require a Proxmox connection', async () => {
    const { code, stderr } = await runHubInProcess(['replicate', 'run', '--server', url, '--json'], session);
    expect(code).toBe(1);
    expect(JSON.parse(stderr)).toMatchObject({ error: { code: 'OFFLINE' } });
  });
});

describe('a command with --server', () => {
  it('fails with SERVER_UNREACHABLE if the port is closed', async () => {
    const { code, stderr } = await runHubInProcess(
      ['stats', '--server', 'http://127.0.0.1:1', '--json'],
      session,
    );
    expect(code).toBe(1);
    expect(JSON.parse(stderr)).toMatchObject({ error: { code: 'SERVER_UNREACHABLE' } });
  });
});
