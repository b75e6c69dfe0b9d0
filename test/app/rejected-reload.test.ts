import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createTemplateHub, type TemplateHub } from '../../src/app/main.ts';
import { ConfigError } from '../../src/config/errors.ts';
import { listCommands, locateStep } from '../../src/domain/remedy-commands.ts';
import { listProblems } from '../../src/features/status/index.ts';
import { createSilentLogger } from '../../src/telemetry/logger.ts';
import { createTestConfig } from '../support/config.ts';
import { createTestDatabase } from '../support/database.ts';
import { ManualClock } from '../support/manual-clock.ts';

const rejected = [{ code: 'RELOAD_REJECTED', severity: 'WARNING' }];

function loadInvalid(): never {
  throw new ConfigError([{ where: 'key-5ecret', message: 'path-5ecret does not exist' }]);
}

async function openAfterRejection() {
  const folder = mkdtempSync(join(tmpdir(), 'hub-reload-'));
  const databaseUrl = await createTestDatabase(join(folder, 'hub.db'));
  const config = createTestConfig({ databaseUrl, clusters: [] });
  const clock = new ManualClock();
  const running = new Set<TemplateHub>();
  const start = async () => {
    const server = await createTemplateHub({ config, logger: createSilentLogger(), clock });
    running.add(server);
    await server.start();
    return server;
  };
  const stop = (server: TemplateHub) => {
    running.delete(server);
    return server.stop();
  };
  onTestFinished(async () => {
    await Promise.all([...running].map(stop));
    rmSync(folder, { recursive: true });
  });
  const hub = await start();
  await expect(hub.reload(loadInvalid)).rejects.toBeInstanceOf(ConfigError);
  return { hub, config, start, stop, list: ({ store }: TemplateHub) => listProblems(store, clock) };
}

test('a rejected reload is a problem that quotes nothing, until a reload succeeds', async () => {
  const { hub, config, list } = await openAfterRejection();
  expect(await list(hub)).toMatchObject(rejected);
  expect(JSON.stringify([await list(hub), await hub.store.prisma.server.findMany()])).not.toContain('5ecret');
  await hub.reload(config);
  expect(await list(hub)).toEqual([]);
});

test.each([
  ['', 'template-hub config check'],
  ['/etc/template-hub/environment', 'systemctl reload template-hub'],
])('with SERVICE_ENVIRONMENT_FILE=%s, the command on the server is %s', async (file, command) => {
  vi.stubEnv('SERVICE_ENVIRONMENT_FILE', file);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { hub, list } = await openAfterRejection();
  const problems = await list(hub);
  expect(problems.flatMap(listCommands)).toEqual([command]);
  expect(problems[0]?.remedies[0]?.steps.map(locateStep)).toMatchObject([{ host: 'SERVER' }]);
});

test('the last of concurrent reloads decides', async () => {
  const { hub, config, list } = await openAfterRejection();
  await Promise.allSettled([hub.reload(config), hub.reload(loadInvalid)]);
  expect(await list(hub)).toMatchObject(rejected);
});

test('the problem ends with a restart of its server, and not with the start or reload of another', async () => {
  const { hub, config, start, stop, list } = await openAfterRejection();
  const other = await start();
  await other.reload(config);
  expect(await list(other)).toMatchObject(rejected);
  await stop(hub);
  expect(await list(await start())).toEqual([]);
});
