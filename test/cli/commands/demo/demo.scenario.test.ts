import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { openCliSession, type CliSession } from '../../session.ts';
import { runHubInProcess } from '../../support.ts';

let session: CliSession;

beforeEach(() => {
  session = openCliSession();
});

afterEach(() => session.close());

function demo(...args: string[]) {
  return runHubInProcess(['demo', '--port', '0', ...args], session);
}

describe('template-hub demo --exit-when-settled', () => {
  it('creates no replica twice, even if the database is lost before the restart', async () => {
    const { code, stdout } = await demo('--exit-when-settled', '--json', '--forget-database');
    expect(code).toBe(0);
    const summary: unknown = JSON.parse(stdout);
    expect(summary).toEqual({
      clusters: 2,
      nodes: 6,
      originals: 10,
      replicas: 16,
      missing: 0,
      clones: 19,
      restarted: { clones: 0 },
    });
    expect(Object.keys(summary ?? {})).toEqual(
      'clusters nodes originals replicas missing clones restarted'.split(' '),
    );
    expect(existsSync(join(session.folder, 'data'))).toBe(false);
  });

  it('creates no replica twice, and prints plain lines if the output is not a terminal', async () => {
    const { code, stdout } = await demo('--exit-when-settled');
    expect(code).toBe(0);
    expect(stdout).toMatch(/^cloning +\d+% {2}\S+ → \w+/m);
    expect(stdout.match(/^done +100% /gm)).toHaveLength(19);
    expect(stdout).toMatch(
      /^All possible copies are complete \(19 clones created\):\n {2}10 originals and 16 replicas on 6 nodes in 2 clusters\n {2}cloud-debian \d{8}\.1 built .*\n {2}alpine-3\.20 transferred from alpha to beta\n {2}cloud-debian-\S+ transferred from alpha to beta\n {2}4 placements blocked: .*beta3.*offline$/m,
    );
    expect(stdout).toMatch(/Clones created after the restart: 0\.\n$/);
    expect(existsSync(join(session.folder, 'data'))).toBe(false);
  });
});

describe('template-hub demo', () => {
  it('reuses its state after a restart', async () => {
    const first = session.start(['demo', '--port', '0']);
    const [, url] = await first.waitFor(/GraphiQL +(http:\S+)\/graphql/);
    expect(await first.waitFor(/All .* \((\d+) clones created\)/)).toMatchObject({ 1: '19' });
    await first.waitFor(/Ctrl-C/);
    const query = async (...args: string[]) =>
      (await runHubInProcess([...args, '--server', url ?? ''], session)).stdout;
    expect(await query('family', 'show', 'debian')).toMatch(/^13 .*latest.*\n12 .*stable.*\n11 /m);
    expect(await query('family', 'show', 'cloud-debian')).toMatch(/^\d{8}\.1 +ready .*latest/m);
    expect(await query('class', 'show', '1')).toMatch(/ready[^]*Amara Okafor/);
    const stats: unknown = await (await fetch(`${url}/api/templates/stats`)).json();
    expect(stats).toMatchObject({ total_templates: 28, original_templates: 10, replica_templates: 16 });
    // The only copies that are left wait for the offline node.
    const run = await runHubInProcess(['replicate', 'run', '--json', '--server', url ?? ''], session);
    expect(run.code).toBe(0);
    expect(JSON.parse(run.stdout)).toContainEqual(
      expect.objectContaining({ clusterId: 'beta', outcome: 'BLOCKED', errorCode: 'NODE_OFFLINE' }),
    );
    expect((await first.stop()).code).toBe(0);
    const second = session.start(['demo', '--port', '0']);
    expect(await second.waitFor(/All .* \((\d+) clones created\)/)).toMatchObject({ 1: '0' });
    await second.waitFor(/Ctrl-C/);
    expect(await second.stop()).toMatchObject({
      code: 0,
      stderr: '',
      stdout: expect.not.stringContaining('example class'),
    });
    expect(existsSync(join(session.folder, 'data', 'demo', 'template-hub.db'))).toBe(true);
  });

  it('finishes interrupted replication on the next start', async () => {
    const first = session.start(['demo', '--port', '0']);
    await first.waitFor(/^migrating /);
    expect((await first.stop()).code).toBe(0);
    const { stdout } = await demo('--data-dir', join('data', 'demo'), '--exit-when-settled', '--json');
    expect(JSON.parse(stdout)).toMatchObject({ replicas: 16, missing: 0, restarted: { clones: 0 } });
  });
});
