/** Runs the `pveum` commands from the installation guide and from `template-hub doctor` verbatim as root. */
import { afterEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { createScaledClock } from '../../src/cli/commands/demo/scaled-clock.ts';
import { roles } from '../../src/proxmox/privileges.ts';
import type { WorldCluster } from '../../src/simulator/world/schema.ts';
import { runHubInProcess } from '../cli/support.ts';
import { openCliEnvironment, type CliEnvironment } from '../support/environment/cli-environment.ts';
import { readBlocks } from '../support/markdown.ts';
import { logIn, runShell } from '../support/pveum.ts';

const documentedCommands = readBlocks('docs/installation.md', 'API token').flatMap(({ code }) =>
  code.split('\n'),
);
let scenario: CliEnvironment | undefined;

afterEach(() => scenario?.close());

async function open(...inputs: Parameters<typeof openCliEnvironment>): Promise<CliEnvironment> {
  scenario = await openCliEnvironment(...inputs);
  return scenario;
}

/** Removes all roles and ACL entries. */
function withoutAccounts(cluster: WorldCluster): WorldCluster {
  return { ...cluster, roles: [], acl: [] };
}

describe('the documented commands', () => {
  it('create an account that can scan and replicate', async () => {
    const lab = await open('separated-token', { change: withoutAccounts });
    const send = await logIn(lab);
    let printed = '';
    for (const command of documentedCommands) {
      const { code, output } = await runShell(command, send);
      expect({ command, code }).toEqual({ command, code: 0 });
      printed = output || printed;
    }
    const created = z.object({ 'full-tokenid': z.string(), value: z.string() }).parse(JSON.parse(printed));
    lab.configure({ token: `${created['full-tokenid']}=${created.value}` });
    expect(await lab.hub('doctor')).toMatchObject({ code: 0 });
    expect(await lab.hub('scan')).toMatchObject({ code: 0 });
    expect(await lab.hub('replicate', 'run')).toMatchObject({ code: 0 });
    expect(await lab.hubJson('replicate', 'status')).toMatchObject([{ outcome: 'SUCCEEDED', stepsDone: 1 }]);
  });

  it('define the same role that the "doctor" command suggests', () => {
    const privileges = /-privs "([^"]*)"/.exec(documentedCommands[0] ?? '')?.[1]?.split(' ') ?? [];
    expect(privileges.toSorted()).toEqual(roles.TemplateHub.toSorted());
  });
});

describe('the commands that "doctor" suggests', () => {
  it.each(['separated-token', 'audit-only-token'])(
    'grant the missing privileges on the simulated cluster %s',
    async (name) => {
      const lab = await open(name);
      const send = await logIn(lab);
      const { code, stdout } = await lab.hub('doctor');
      expect(code).toBe(1);
      expect(stdout).toContain('privilege separation');
      expect(stdout).not.toMatch(/available for disk images: *$/m);
      const commands = stdout.split('\n').flatMap((line) => /^ {2}(pveum .*)$/.exec(line)?.[1] ?? []);
      for (const command of commands)
        expect({ command, code: (await runShell(command, send)).code }).toEqual({ command, code: 0 });
      const second = await lab.hub('doctor');
      expect(second.code).toBe(0);
      expect(second.stdout).not.toContain('pvesm');
      expect((await lab.hub('replicate', 'run')).code).toBe(0);
      expect(await lab.hubJson('replicate', 'status')).toMatchObject([
        { outcome: 'SUCCEEDED', stepsDone: 1 },
      ]);
    },
  );
});

describe('the clock check of the "doctor" command', () => {
  it('does not report clock skew for a simulated cluster whose clock runs faster than real time', async () => {
    const lab = await open('audit-only-token');
    const clock = createScaledClock(lab.clock, 1 / 50);
    await lab.advance(25_000);
    const { stdout } = await lab.drive(runHubInProcess(['doctor'], { ...lab, clock }));
    expect(stdout).toMatch(/✓ +time +the clock of pve1 runs at 50 times normal speed/);
  });
});
