import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { simulatedClusterConfigs } from '../../../../src/cli/commands/demo/simulated-config.ts';
import { startSimulator } from '../../../../src/simulator/simulator.ts';
import { readWorld } from '../../../../src/simulator/world/schema.ts';
import { mixedWorldFile } from '../../../support/mixed-world.ts';
import { createTempFolder, findSample, runHubInProcess } from '../../support.ts';
import { confirmInProcess, startDialogInProcess } from '../../terminal.ts';

const importCommand = ['import', findSample('lab_portal')];
const migrateCommand = ['migrate', '--scan-only'];

let temp: ReturnType<typeof createTempFolder>;
let proxmox: Awaited<ReturnType<typeof startSimulator>>;
let fingerprint: unknown;
let requests: number;

beforeEach(async () => {
  temp = createTempFolder();
  requests = 0;
  const world = await readWorld(mixedWorldFile);
  proxmox = await startSimulator({ world, onRequest: () => void (requests += 1) });
  const [cluster] = simulatedClusterConfigs(world, proxmox.addresses);
  if (cluster?.tls.mode !== 'fingerprint') throw new TypeError('The simulator has no fingerprint');
  fingerprint = cluster.tls.sha256;
  writeCluster(cluster.port);
});

afterEach(async () => {
  await proxmox.close();
  temp.remove();
});

function writeCluster(port: number | undefined): void {
  const entry = {
    id: 'lab',
    host: '127.0.0.1',
    port,
    user: 'root@pam',
    password: 'secret',
    verify_ssl: false,
  };
  writeFileSync(join(temp.folder, 'clusters.json'), JSON.stringify([entry]), { mode: 0o600 });
}

function readEntry(): unknown {
  return JSON.parse(readFileSync(join(temp.folder, 'clusters.json'), 'utf8'))[0];
}

describe.each([[importCommand], [migrateCommand]])('for a cluster with verify_ssl: false, %j', (command) => {
  it.each(['', 'y'])('pins the certificate after the answer %j', async (answer) => {
    await confirmInProcess(command, answer, temp);
    expect(readEntry()).toMatchObject({ fingerprint });
  });

  it('shows the fingerprint before it asks', async () => {
    const dialog = startDialogInProcess(command, temp);
    const shown = await dialog.waitFor('[Y/n]');
    expect(shown.replaceAll(/\s/g, '')).toContain(fingerprint);
    expect(requests).toBe(0);
    await dialog.respond('[Y/n]', 'n\n');
    await dialog.exitCode;
  });

  it('keeps the explicit setting after the answer "n"', async () => {
    await confirmInProcess(command, 'n', temp);
    expect(readEntry()).not.toHaveProperty('fingerprint');
  });

  it('prints the command and changes nothing if it cannot ask', async () => {
    const { stdout, stderr } = await runHubInProcess(command, temp);
    expect(stdout + stderr).toContain('template-hub cluster pin lab');
    expect(readEntry()).not.toHaveProperty('fingerprint');
  });
});

it('import sends no request to pin a certificate', async () => {
  expect(await confirmInProcess(importCommand, 'y', temp)).toBe(0);
  expect(requests).toBe(0);
});

it('import prints a command that pins in the clusters file that it was given', async () => {
  const { stdout } = await runHubInProcess([...importCommand, '--clusters', 'clusters.json'], temp);
  expect(stdout).toContain('template-hub cluster pin lab --clusters clusters.json\n');
});

it('a dry run of import pins nothing', async () => {
  expect(await confirmInProcess([...importCommand, '--dry-run'], 'y', temp)).toBe(0);
  expect(readEntry()).not.toHaveProperty('fingerprint');
});

it('if the certificate cannot be fetched, import succeeds, and migrate stops before it opens the database', async () => {
  writeCluster(1);
  expect(await confirmInProcess(migrateCommand, 'y', temp)).not.toBe(0);
  expect(readdirSync(temp.folder)).toEqual(['clusters.json']);
  expect(await confirmInProcess(importCommand, 'y', temp)).toBe(0);
});
