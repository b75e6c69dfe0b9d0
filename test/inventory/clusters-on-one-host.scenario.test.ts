/** Two clusters on one host with different ports, and the same VMIDs, node names and template names on both. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { openCliEnvironment, type CliEnvironment } from '../support/environment/cli-environment.ts';

let scenario: CliEnvironment;

beforeEach(async () => {
  scenario = await openCliEnvironment('class-privileges', {
    tls: true,
    beside: (cluster) => ({ ...cluster, id: 'lab2', name: 'lab2' }),
  });
});
afterEach(() => scenario.close());

function guests(place: number): number[] {
  return scenario.simulator.state().clusters[place]?.guests.map(({ vmid }) => vmid) ?? [];
}

describe('clusters on one host with different ports', () => {
  it('are scanned and replicated independently', async () => {
    expect(await scenario.hub('scan')).toMatchObject({ code: 0, stderr: '' });
    expect(await scenario.hub('replicate', 'run', '--cluster', 'lab2')).toMatchObject({
      code: 0,
      stderr: '',
    });
    expect([guests(0), guests(1)]).toEqual([[9000], [9000, 100]]);
    expect(await scenario.hub('replicate', 'run')).toMatchObject({ code: 0, stderr: '' });
    expect([guests(0), guests(1)]).toEqual([
      [9000, 100],
      [9000, 100],
    ]);
    expect(await scenario.hub('scan')).toMatchObject({ code: 0, stderr: '' });
    const rows = await scenario.hubJson('template', 'list');
    expect(rows).toHaveLength(4);
  });

  it('are treated as separate clusters when templates are looked up', async () => {
    await scenario.hub('replicate', 'run');
    const { stdout, stderr } = await scenario.hub('template', 'nodes', '9000');
    expect(stdout).toMatch(/in lab\n/);
    expect(stderr).toMatch(/Other clusters also have an original with VMID 9000: lab2/);
    expect(stdout.match(/debian-12-replica/g)).toHaveLength(1);
  });

  it('stay isolated from each other when a class is deployed or deleted', async () => {
    await scenario.hub('replicate', 'run');
    await scenario.hub('class', 'create', 'Rust', '--cluster', 'lab2', '--source', '9000', '--students', '1');
    expect(await scenario.hub('class', 'deploy', '1')).toMatchObject({ code: 0, stderr: '' });
    expect(guests(0)).toEqual([9000, 100]);
    expect(await scenario.hub('class', 'delete', '1', '--yes')).toMatchObject({ code: 0 });
    expect(guests(1)).toEqual([9000, 100]);
  });
});
