/** Tests what a pipeline finds in `/cluster/resources` right after `--wait` returns. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { familyOf, openScenario } from '../../../support/environment/scenario.ts';
import { listTemplates } from '../../../support/listed-templates.ts';
import { serveInProcess } from '../../support.ts';

const rootToken = 'root@pam!admin=00000000-0000-4000-8000-000000000002';

/** Opens a cluster with versions 1.0.0 (VMID 9000) and 2.0.0 (VMID 9001) on both nodes. */
async function openLab(rules: object, hasServer = false) {
  const lab = await openScenario('one-template', { families: [familyOf('debian', rules)], tls: hasServer });
  await lab.add(9001, 'debian-2.0.0');
  await lab.run();
  const flags = ['--wait'];
  if (hasServer) {
    const { folder, clock } = lab;
    const server = await serveInProcess([], { folder, clock, environment: { DASHBOARD: 'false' } });
    onTestFinished(async () => {
      await server.stop();
    });
    flags.push('--server', server.url);
  }
  const move = (verb: string, ...args: string[]) => lab.hub('family', verb, 'debian', ...args, ...flags);
  /** Moves a channel, then returns the node and the original of each template that is listed as `base` or stable. */
  const moveAndSearch = async (...args: Parameters<typeof move>) => {
    expect(await move(...args)).toMatchObject({ code: 0 });
    const listed = await lab.drive(listTemplates(lab.simulator, rootToken));
    const notes = new Map(lab.guests().map(({ vmid, config }) => [vmid, config['description']]));
    return listed
      .filter(({ name, tags }) => name === 'base' || tags.includes('stable'))
      .map(({ node, vmid }) => `${node} ${/\bsource=(\d+)/.exec(notes.get(vmid) ?? '')?.[1] ?? vmid}`)
      .sort();
  };
  return { ...lab, move, moveAndSearch };
}

describe.each([
  ['without a server', false],
  ['with --server', true],
])('%s, Proxmox lists only the new holders after --wait', (_title, hasServer) => {
  test.each([{ aliases: { stable: 'base' } }, { channels: 'tags' }])('for stable with %j', async (rules) => {
    const { moveAndSearch } = await openLab(rules, hasServer);
    expect(await moveAndSearch('promote', '1.0.0', 'stable')).toEqual(['pve1 9000', 'pve2 9000']);
    expect(await moveAndSearch('promote', '2.0.0', 'stable')).toEqual(['pve1 9001', 'pve2 9001']);
    expect(await moveAndSearch('rollback', 'stable')).toEqual(['pve1 9000', 'pve2 9000']);
  });

  test('for a rollback of latest', async () => {
    const { moveAndSearch } = await openLab({ aliases: { latest: 'base' } }, hasServer);
    expect(await moveAndSearch('rollback', 'latest', '--yes')).toEqual(['pve1 9000', 'pve2 9000']);
  });
});

test('--wait fails and names the node whose list stays behind, unless that node is off', async () => {
  const lab = await openLab({ aliases: { stable: 'base' } });
  await lab.move('promote', '1.0.0', 'stable');
  await lab.apply({ do: 'fault-on', cluster: 'lab', fault: { kind: 'stale-resources', node: 'pve2' } });
  const promote = (...flags: string[]) => lab.move('promote', '2.0.0', 'stable', '--json', ...flags);
  expect(await promote()).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/VERSION_NOT_SERVED.*pve2/s),
  });
  expect((await promote('--timeout=3s')).stderr).toContain('TIMEOUT');
  await lab.control({ do: 'fault-on', cluster: 'lab', fault: { kind: 'node-off', node: 'pve2' } });
  await lab.advance(60_000);
  expect(await promote()).toMatchObject({ code: 0 });
});
