/** Tests CLI output for paused clusters, empty runs and replica removal. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { nodeSchema } from '../../../../src/simulator/world/schema.ts';
import { openCliEnvironment, type CliEnvironment } from '../../../support/environment/cli-environment.ts';

let scenario: CliEnvironment;

beforeEach(async () => {
  const off = { name: 'pve3', ip: '10.0.0.13', online: false };
  scenario = await openCliEnvironment('class-privileges', {
    change: (cluster) => ({ ...cluster, nodes: [...cluster.nodes, nodeSchema.parse(off)] }),
  });
  await scenario.hub('scan');
});
afterEach(() => scenario.close());

describe('on a paused cluster', () => {
  beforeEach(async () => {
    await scenario.hub('replicate', 'pause', 'lab');
  });

  it('the "replicate run" command leaves the run queued when --timeout expires', async () => {
    const { code, stdout, stderr } = await scenario.hub('replicate', 'run', '--timeout', '5s');
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /^run 1 is waiting: Replication of lab has been paused since .*\. To resume it, run: template-hub replicate resume lab$/m,
    );
    // The timeout error does not repeat the reason.
    expect(stderr).toMatch(/^Run 1 had not finished after 5s\.\n.* See: template-hub replicate status 1\n$/);
    expect(`${stdout}${stderr}`.match(/paused since/g)).toHaveLength(1);
    expect(await scenario.hubJson('replicate', 'status')).toMatchObject([
      { databaseId: 1, status: 'QUEUED', waitingFor: { reason: 'PAUSED' } },
    ]);
    expect((await scenario.hub('replicate', 'status', '1')).stdout).toMatch(
      /^! run 1 is waiting: Replication of lab has been paused/m,
    );
  });

  it('the "replicate plan" command reports the pause and how to resume', async () => {
    const { code, stderr } = await scenario.hub('replicate', 'plan');
    expect(code).toBe(1);
    expect(stderr).toMatch(
      /^Cannot plan replication for lab: .*paused\nResume with: template-hub replicate resume lab\n/,
    );
  });

  it('replication continues after the "replicate resume" command', async () => {
    await scenario.hub('replicate', 'run', '--timeout', '5s');
    expect((await scenario.hub('replicate', 'resume')).code).toBe(0);
    const { code, stdout } = await scenario.hub('replicate', 'run');
    expect(code).toBe(0);
    expect(stdout).toMatch(/^done +100% {2}debian-12-replica → pve2/m);
  });
});

describe('a run without steps', () => {
  it('exits with 0 if its copies only wait for an offline node', async () => {
    await scenario.hub('replicate', 'run');
    const { code, stdout } = await scenario.hub('replicate', 'run');
    expect(code).toBe(0);
    expect(stdout).toMatch(
      /^Run \d on lab could not make the required copies\.\nlab: 1 blocked\n! blocked: debian-12 \(9000\) on pve3: .*offline$/m,
    );
  });
});

describe('the "replicate remove" command', () => {
  beforeEach(async () => {
    await scenario.hub('replicate', 'run');
  });

  it('requires --yes if no terminal is attached', async () => {
    const { code, stdout, stderr } = await scenario.hub('replicate', 'remove', '100');
    expect(code).toBe(2);
    expect(stdout).toMatch(/^ {2}remove {2}100 debian-12-replica on pve2 \(requested\)$/m);
    expect(stderr).toBe(
      'This would remove 1 replica from cluster lab. Cannot prompt in non-interactive mode. Pass --yes to confirm.\n',
    );
    expect(await scenario.hubJson('replicate', 'remove', '100', '--dry-run')).toMatchObject({
      remove: [{ vmid: 100, node: 'pve2' }],
      keep: [],
    });
  });

  it('rejects a VMID that is unknown or belongs to an original template', async () => {
    expect((await scenario.hub('replicate', 'remove', '9000', '--yes')).stderr).toMatch(/is an original/);
    expect((await scenario.hub('replicate', 'remove', '777', '--yes')).stderr).toMatch(
      /Template 777 was not found/,
    );
  });

  it('removes the replica if --yes is passed', async () => {
    const { code, stdout } = await scenario.hub('replicate', 'remove', '100', '--yes');
    expect(code).toBe(0);
    expect(stdout).toMatch(/ removal +command +succeeded +1\/1/);
    expect(scenario.state().guests.map(({ vmid }) => vmid)).toEqual([9000]);
  });
});
