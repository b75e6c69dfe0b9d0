import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { createTemplateHub } from '../../../src/app/main.ts';
import { loadConfig } from '../../../src/config/loader.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { openCliEnvironment, type CliEnvironment } from '../../support/environment/cli-environment.ts';

const warning = 'overrides the clusters file (bandwidthLimit). The pause in the file still applies';
let scenario: CliEnvironment;

beforeEach(async () => {
  scenario = await openCliEnvironment('separated-token', {
    policy: null,
    tls: true,
    change: (cluster) => ({
      ...cluster,
      tokens: cluster.tokens.map((token) => ({ ...token, privsep: false })),
    }),
  });
  expect(await scenario.hub('replicate', 'policy', 'set', 'lab', 'bandwidthLimit=1000')).toMatchObject({
    code: 0,
  });
});

afterEach(() => scenario.close());

test('reloading the clusters file warns if a stored policy overrides the file', async () => {
  const { folder } = scenario;
  const load = () =>
    loadConfig({ folder, environment: { PORT: '0', REPLICATE_AT_START: 'false', DASHBOARD: 'false' } });
  const logger = createSilentLogger();
  const warn = vi.spyOn(logger, 'warn');
  const hub = await createTemplateHub({ config: load(), logger, folder });
  try {
    await hub.start();
    scenario.configure({ replication: { paused: true } });
    await hub.reload(load());
    expect(warn).toHaveBeenCalledWith({ clusterId: 'lab' }, expect.stringContaining(warning));
    expect(await hub.replicator?.plan({})).toMatchObject([{ errorCode: 'PAUSED' }]);
  } finally {
    await hub.stop();
  }
});

test('`template-hub doctor` warns if a stored policy overrides the clusters file', async () => {
  expect((await scenario.hub('config', 'check')).stdout).not.toContain('overrides');
  scenario.configure({ replication: { paused: true } });
  expect((await scenario.hub('config', 'check')).stdout).toContain(warning);
  expect((await scenario.hub('doctor')).stdout).toContain(warning);
});

test('`template-hub replicate resume` fails while the cluster is paused in the clusters file', async () => {
  scenario.configure({ replication: { paused: true } });
  const { stderr } = await scenario.hub('replicate', 'resume', '--json');
  expect(JSON.parse(stderr)).toMatchObject({ error: { code: 'PAUSED' } });
});

test('`template-hub config check` neither requires a database nor migrates an existing database', async () => {
  scenario.configure({ replication: { paused: true } });
  const database = new Database(join(scenario.folder, 'empty.db'));
  onTestFinished(() => void database.close());
  for (const url of ['file:empty.db', 'postgresql://hub@127.0.0.1:1/hub'])
    expect(await scenario.hub('config', 'check', '--database', url)).toMatchObject({ code: 0 });
  expect(database.prepare('SELECT name FROM sqlite_master').all()).toEqual([]);
});
