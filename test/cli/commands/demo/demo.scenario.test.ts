import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { demoInputs } from '../../../../src/cli/commands/demo/examples.ts';
import { countInterruptedCopies, startDemo } from '../../../support/demo.ts';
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
      nodes: 5,
      originals: 5,
      replicas: 6,
      missing: 0,
      clones: 7,
      restarted: { clones: 0 },
    });
    expect(Object.keys(summary ?? {})).toEqual(
      'clusters nodes originals replicas missing clones restarted'.split(' '),
    );
    expect(existsSync(join(session.folder, 'data'))).toBe(false);
  });

  it('creates no replica twice, and prints one line per copy if the output is not a terminal', async () => {
    const { code, stdout } = await demo('--exit-when-settled');
    expect(code).toBe(0);
    expect(stdout).toMatch(/^(✓ .*\n){7}All templates/);
    expect(stdout.match(/^✓ \S+ → \w+$/gm)).toHaveLength(6);
    expect(stdout).toMatch(
      /^All templates are synced:\n {2}5 originals and 6 replicas on 5 nodes in 2 clusters\n {2}debian-13 \d{8}\.1 built /m,
    );
    expect(stdout).toMatch(/Clones created after the restart: 0\.\n$/);
    expect(existsSync(join(session.folder, 'data'))).toBe(false);
  });
});

describe('template-hub demo', () => {
  it('reuses its state after a restart', async () => {
    const first = session.start(['demo', '--port', '0']);
    const [, url] = await first.waitFor(/GraphiQL +(http:\S+)\/graphiql/);
    expect(await first.waitFor(/ and (\d+) replicas on /)).toMatchObject({ 1: '8' });
    const [, suggestion = ''] = await first.waitFor(/^ +template-hub (.*)/);
    await first.waitFor(/Ctrl-C/);
    expect(await runHubInProcess(suggestion.split(' '), session)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('ubuntu-22.04-template'),
    });
    const query = async (...args: string[]) =>
      (await runHubInProcess([...args, '--server', url ?? ''], session)).stdout;
    expect(await query('family', 'show', 'debian-13')).toMatch(/^\d{8}\.1 +ready .*latest.*stable/m);
    expect(await query('class', 'show', '1')).toMatch(/ready[^]*Amara Okafor/);
    const stats: unknown = await (await fetch(`${url}/api/templates/stats`)).json();
    expect(stats).toMatchObject({ total_templates: 17, original_templates: 6, replica_templates: 9 });
    expect(await first.stop()).toMatchObject({ code: 0, stdout: expect.not.stringContaining('reset') });
    const second = session.start(['demo', '--port', '0']);
    await second.waitFor(/Ctrl-C.* reset /);
    expect(await second.stop()).toMatchObject({
      code: 0,
      stderr: '',
      stdout: expect.not.stringMatching(/example class|Rebuilding|✓/),
    });
    expect(existsSync(join(session.folder, 'data', 'demo', 'template-hub.db'))).toBe(true);
  });

  it('stays healthy, and its example mutations have a result', async () => {
    const running = await startDemo();
    onTestFinished(() => running.close());
    const readStats = async () => (await fetch(`${running.url}/api/templates/stats`)).json();
    const listDisks = (image: string) =>
      running.simulator
        .snapshot()
        .clusters.flatMap(({ volumes }) => volumes.filter((volume) => volume.image === image));
    const expectHealthyAcrossTimers = async () => {
      await running.settle();
      expect(await running.listProblems()).toEqual([]);
      await running.clock.sleep(400_000);
      await running.settle();
      expect(await running.listProblems()).toEqual([]);
    };

    await expectHealthyAcrossTimers();
    expect(running.output().match(/http:\S+$/gm)).toEqual(
      expect.arrayContaining([running.url, `${running.url}/graphiql`]),
    );
    expect(await readStats()).toMatchObject({
      original_templates: 6,
      replica_templates: 9,
      class_templates: 2,
    });
    expect(listDisks('rocky-9')).toMatchObject([{ node: 'pve4' }]);
    const ubuntuDisks = listDisks('ubuntu-22.04');
    expect(ubuntuDisks.map(({ vmid }) => vmid)).toEqual(expect.arrayContaining([111, 112]));

    const result = await running.query(
      `mutation ($input: RegisterClassTemplateInput!) {
        replicate(input: {}) { userErrors { message } }
        registerClassTemplate(input: $input) { userErrors { message } }
      }`,
      { input: demoInputs.registerClassTemplate },
    );
    expect(result).toEqual({
      data: { replicate: { userErrors: [] }, registerClassTemplate: { userErrors: [] } },
    });
    await expectHealthyAcrossTimers();
    expect(listDisks('rocky-9')).toMatchObject([{ node: 'pve4' }, { node: 'pve5' }]);
    expect(listDisks('ubuntu-22.04')).toEqual(ubuntuDisks);
    expect(await readStats()).toMatchObject({
      original_templates: 5,
      replica_templates: 10,
      class_templates: 3,
    });
  });

  it('finishes interrupted replication on the next start', async () => {
    const first = session.start(['demo', '--port', '0']);
    await first.waitFor(/^✓ /);
    const stopped = await first.stop();
    expect(stopped.code).toBe(0);
    expect(await countInterruptedCopies(join(session.folder, 'data', 'demo'))).toBeGreaterThan(0);
    const { stdout } = await demo('--data-dir', join('data', 'demo'), '--exit-when-settled', '--json');
    expect(JSON.parse(stdout)).toMatchObject({ replicas: 8, missing: 0, restarted: { clones: 0 } });
  });
});
