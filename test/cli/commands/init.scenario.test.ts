import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { S_STEP_ACTIVE } from '@clack/prompts';
import { Ajv } from 'ajv';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { logIn, pasteCommands, runShell } from '../../support/pveum.ts';
import { runHubInProcess, serveInProcess } from '../support.ts';
import { startDialogInProcess } from '../terminal.ts';
import { openCluster, token } from './init/open-cluster.ts';

const [enter, down] = ['\r', '\u001B[B'];
const wrongSecret = '11111111-1111-4111-8111-111111111111';

describe('if a template is named like a replica', () => {
  async function openWithClaim() {
    const cluster = await openCluster();
    const disks = [{ key: 'scsi0', storage: 'local-lvm', size: '8G' }];
    const guest = { vmid: 500, name: 'debian-12-replica-pve2', node: 'pve2', template: true, disks };
    await cluster.scenario.control({ do: 'add-guest', guest });
    await cluster.scenario.control({ do: 'broadcast' });
    const scan = async () => {
      await runHubInProcess(['scan'], cluster);
      return JSON.parse((await runHubInProcess(['template', 'show', '500', '--json'], cluster)).stdout);
    };
    return { ...cluster, scan };
  }

  test.each([[[]], [['--trusted-pool=templates']]])(
    '`template-hub init --yes` %j does not trust it',
    async (args) => {
      const { init, scan } = await openWithClaim();
      const { stdout } = await init(['--yes', '--template=debian-12', ...args]);
      expect(stdout).toMatch(/500 +debian-12-replica-pve2[^]*Plan: 1 replica/);
      expect(stdout).not.toContain('pool modify');
      expect(await scan()).toMatchObject([{ integrity: 'UNVERIFIED', isReplica: false }]);
    },
  );

  test('`template-hub init` trusts it outside the trusted pool if the user agrees', async () => {
    const { folder, clock, flags, scan } = await openWithClaim();
    const terminal = startDialogInProcess(
      [...flags, '--use=templates', '--template=debian-12', '--trusted-pool=templates'],
      {
        folder,
        clock,
        environment: { PVE_TOKEN: token },
      },
    );
    await terminal.respond('How do your tools', enter);
    await terminal.respond('Trust these templates', down + enter);
    expect(await terminal.exitCode).toBe(0);
    expect(await scan()).toMatchObject([{ isReplica: true, sourceVmid: 9000 }]);
  });
});

test("`template-hub init` lists a tenant's template with the command that adopts it, and plans no copy", async () => {
  const { scenario, init, folder } = await openCluster();
  await scenario.control({ do: 'set-user', user: { id: 'tenant@pve' } });
  await scenario.control({ do: 'set-acl', acl: { path: '/vms/9001', id: 'tenant@pve', role: 'PVEVMAdmin' } });
  const { stdout } = await init(['--yes']);
  expect(stdout).toMatch(
    /9001 +scratch .*tenant@pve[^]*template adopt 9001 --cluster lab[^]*Plan: 1 replica/,
  );
  expect(readFileSync(join(folder, 'clusters.yaml'), 'utf8')).not.toContain('trust:');
});

describe('in a terminal', () => {
  test('`template-hub init` lets the user correct mistakes during the first-time setup', async () => {
    const { scenario, folder, clock, file, server } = await openCluster();
    const send = await logIn(scenario);
    const runPrintedCommands = async (screen: string) => {
      const outcomes = await pasteCommands(screen, send);
      expect(outcomes.filter(({ code }) => code !== 0)).toEqual([]);
      return outcomes.at(-1)?.output ?? '';
    };
    const terminal = startDialogInProcess(['init'], { folder, clock });
    await terminal.respond('Address of', `127.0.0.1:1${enter}`);
    await terminal.waitFor('Cannot connect');
    await terminal.respond(`${S_STEP_ACTIVE}  Address of`, `${server.host}:${server.port}${enter}`);
    await terminal.waitFor(server.fingerprint);
    await terminal.respond('list this fingerprint?', down + enter);
    await terminal.respond('What do you want', enter);
    const created = await runPrintedCommands(await terminal.waitFor('API token:'));
    const { value: secret } = z.object({ value: z.string() }).parse(JSON.parse(created));
    await runShell('pveum acl modify /vms -user template-hub@pve -role PVEAuditor', send);
    await terminal.respond('API token:', wrongSecret + enter);
    expect(await terminal.waitFor('The connection check failed')).not.toContain('PVE_TOKEN');
    await terminal.respond('The connection check failed', enter);
    await terminal.respond('API token:', secret + enter);
    const diagnosis = await terminal.waitFor('Some checks failed');
    expect(diagnosis).toMatch(/✗ +privileges +VM\.Clone/);
    await runPrintedCommands(diagnosis);
    await terminal.respond('Some checks failed', enter);
    await terminal.respond('How do your tools', down + enter);
    await terminal.respond('Which templates', down + enter);
    await terminal.respond('Templates to copy', ` ${enter}`);
    await terminal.respond('Trust only', ` ${enter}`);
    expect(await terminal.waitFor('Accept this plan?')).toMatch(/pve2\/local-lvm +8\.0 GiB/);
    expect(readdirSync(folder)).toEqual([]);
    await terminal.respond('Accept this plan?', enter);

    expect(await terminal.exitCode).toBe(0);
    expect(terminal.output()).not.toMatch(new RegExp(`${secret}|${wrongSecret}`));
    expect(statSync(file).mode & 0o777).toBe(0o600);
    expect(parse(readFileSync(file, 'utf8')).clusters).toMatchObject([
      {
        id: 'lab',
        trust: { pools: ['templates'], vmidRanges: [{ first: 9001, last: 9001 }] },
        replication: { templates: { include: { names: ['debian-12'] } }, namePattern: '<name>' },
      },
    ]);
    expect(scenario.state().counts.clones).toBe(0);

    const hub = await serveInProcess([], { folder, clock, environment: { DASHBOARD: 'false' } });
    onTestFinished(async () => {
      await hub.stop();
    });
    await hub.waitFor(/replication planned: 1 copy, 8 GiB/);
    await expect
      .poll(() => scenario.state().guests.find(({ vmid }) => vmid === 90_000))
      .toMatchObject({ node: 'pve2', template: true });
    expect(scenario.state().counts.clones).toBe(1);
  });

  test('`template-hub init` pauses replication if the user declines a revised plan', async () => {
    const { folder, clock, file, flags } = await openCluster();
    const terminal = startDialogInProcess(
      [...flags, '--use=templates', '--select-by=vmid', '--vmid-range=5000-5999'],
      {
        folder,
        clock,
        environment: { PVE_TOKEN: token },
      },
    );
    for (const decision of [down + down + enter, down + enter]) {
      for (const prompt of ['Which templates', 'Trust only']) await terminal.respond(prompt, enter);
      await terminal.respond('Accept this plan?', decision);
    }
    expect(await terminal.exitCode).toBe(0);
    expect(parse(readFileSync(file, 'utf8')).clusters).toMatchObject([
      { replication: { paused: true, vmidRange: { first: 5000, last: 5999 } } },
    ]);
  });
});

describe('the cluster ID', () => {
  const readIds = (file: string) =>
    z
      .object({ clusters: z.array(z.object({ id: z.string() })) })
      .parse(parse(readFileSync(file, 'utf8')))
      .clusters.map(({ id }) => id);

  async function openWithNamesake() {
    const { folder, clock, file, flags } = await openCluster();
    writeFileSync(file, JSON.stringify({ clusters: [{ id: 'lab', host: '127.0.0.1:1' }] }), { mode: 0o600 });
    const args = [
      ...flags.filter((flag) => flag !== '--id=lab'),
      '--use=templates',
      '--select-by=vmid',
      '--template=debian-12',
      '--trusted-pool=templates',
    ];
    return { file, args, options: { folder, clock, environment: { PVE_TOKEN: token } } };
  }

  test('is asked for if another entry has the name', async () => {
    const { file, args, options } = await openWithNamesake();
    const terminal = startDialogInProcess(args, options);
    await terminal.respond('Cluster ID', `annex${enter}`);
    await terminal.respond('Accept this plan?', enter);
    expect(await terminal.exitCode).toBe(0);
    expect(readIds(file)).toEqual(['lab', 'annex']);
  });

  test('gets a number in an unattended setup if another entry has the name', async () => {
    const { file, args, options } = await openWithNamesake();
    expect(await runHubInProcess([...args, '--yes'], options)).toMatchObject({ code: 0 });
    expect(readIds(file)).toEqual(['lab', 'lab-2']);
  });
});

describe('in non-interactive mode', () => {
  test('`template-hub init` writes a file that conforms to its JSON Schema', async () => {
    const { file, init } = await openCluster();
    expect((await init(['--yes'])).stdout).toMatch(
      /Plan: 2 replicas, 16\.0 GiB[^]*pve2\/local-lvm +16\.0 GiB/,
    );
    const text = readFileSync(file, 'utf8');
    const schema = JSON.parse(readFileSync(/\$schema=(.*)/.exec(text)?.[1] ?? '', 'utf8'));
    expect(new Ajv({ allowUnionTypes: true }).validate(schema, parse(text))).toBe(true);
  });

  test('`template-hub init` adds a cluster to an existing JSON file', async () => {
    const { folder, init } = await openCluster();
    const file = join(folder, 'clusters.json');
    const other = { id: 'other', host: '127.0.0.1:1', note: 'kept' };
    writeFileSync(file, JSON.stringify([other]), { mode: 0o644 });
    expect(await init(['--paused'])).toMatchObject({ code: 0 });
    expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject([
      other,
      { id: 'lab', replication: { paused: true } },
    ]);
    expect(statSync(file).mode & 0o777).toBe(0o600);
  });

  test('`template-hub init` rejects a cluster that is already configured, even under another address', async () => {
    const { file, init, server } = await openCluster();
    await init(['--yes']);
    const before = readFileSync(file, 'utf8');
    const alias = `--address=localhost:${server.port}`;
    expect((await init(['--yes', '--id=second'])).stderr).toContain('--address is already');
    expect((await init(['--yes', alias])).stderr).toContain('--id is already');
    expect((await init(['--yes', alias, '--id=second'])).stdout).toContain('same cluster as "lab"');
    expect(readFileSync(file, 'utf8')).toBe(before);
  });

  test('`template-hub init` does not suggest the SDN.Use privilege on Proxmox VE 7', async () => {
    const { init } = await openCluster('7.4.19');
    const { stdout } = await init(['--yes'], { PVE_TOKEN: '' });
    expect(stdout).toMatch(/Proxmox VE 7\.4[^]*pveum role add/);
    expect(stdout).not.toContain('SDN.Use');
  });

  test('`template-hub init` lists the privileges required to deploy classes', async () => {
    const { init } = await openCluster();
    expect((await init(['--print-commands', '--use=classes'])).stdout).toContain('VM.Config.Network');
  });

  test.each<[string, string[], Record<string, string>, number]>([
    ['without a terminal', [], {}, 2],
    ['apply only to new cloud images', ['--yes', '--user=alice'], {}, 2],
    ['fingerprint does not match', ['--yes', `--fingerprint=${'AB'.repeat(32)}`], {}, 1],
    ['checks failed', ['--yes'], { PVE_TOKEN: wrongSecret }, 1],
    ['--address must be', ['--yes', '--address=http://pve1/'], {}, 2],
    ['--vmid-range must be', ['--yes', '--vmid-range=900-100'], {}, 2],
    ['PVE_HOST defines a cluster', ['--yes'], { PVE_HOST: 'pve9' }, 2],
  ])('`template-hub init` saves nothing after the error "%s"', async (message, args, environment, code) => {
    const { folder, init } = await openCluster();
    expect(await init(args, environment)).toMatchObject({ code, stderr: expect.stringContaining(message) });
    expect(readdirSync(folder)).toEqual([]);
  });
});
