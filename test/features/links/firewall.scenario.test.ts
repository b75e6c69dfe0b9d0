/** Proxmox skips a rule that names an unknown IP set or alias, and treats an unknown security group as empty. */
import { expect, onTestFinished, test } from 'vitest';
import { openFollowedCluster, minute } from '../../app/support/followed-cluster.ts';
import { buildTemplate, token } from '../../campaigns/fault/sweep/world.ts';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';
import { adviceSchema } from '../../support/remedies.ts';
import { listAdviceDefects } from '../../workflows/support/advice.ts';
import { openNamesakeSite } from '../placements/support/namesake-site.ts';

const firewall = {
  options: { enable: 1 },
  rules: [
    { enable: 1, type: 'group', action: 'webserver' },
    { enable: 1, type: 'in', action: 'ACCEPT', source: '+dc/admins' },
    { enable: 1, type: 'out', action: 'DROP', dest: 'dc/office' },
  ] as Record<string, string | number>[],
};
const objects = { groups: ['webserver'], ipsets: ['admins'], aliases: ['Office'] };
const naming = expect.stringMatching(/security group webserver.*IP set dc\/admins.*alias dc\/office/);

async function openLink() {
  const lab = await openScenario('link', { links: [labToEdge] });
  await lab.apply({ do: 'set-guest', vmid: 9000, firewall });
  return lab;
}

test('a transfer waits until the target has what the rules name, and a later loss is a warning', async () => {
  const lab = await openLink();
  await lab.run();
  expect(lab.guests('edge')).toEqual([]);
  expect(await lab.hubJson('link', 'plan')).toMatchObject([
    { lines: [{ state: 'BLOCKED', reasonCode: 'FIREWALL_OBJECT_MISSING', reason: naming }] },
  ]);
  const problems = await lab.hubJson('status');
  const summary = expect.stringContaining('webserver');
  expect(problems).toMatchObject([{ code: 'FIREWALL_OBJECT_MISSING', summary, message: naming }]);
  expect(
    adviceSchema
      .array()
      .parse(problems)
      .flatMap((problem) => listAdviceDefects(problem)),
  ).toEqual([]);

  await lab.apply({ do: 'set-firewall', cluster: 'edge', firewall: objects });
  await lab.run();
  expect(await lab.resolve('debian-1.0.0', 'edge1')).not.toBeNull();
  expect(await lab.hubJson('status')).toEqual([]);

  await lab.apply({ do: 'set-firewall', cluster: 'edge', firewall: {} });
  await lab.run();
  expect(await lab.resolve('debian-1.0.0', 'edge1')).not.toBeNull();
  expect(await lab.hubJson('status')).toMatchObject([
    { code: 'FIREWALL_OBJECT_MISSING', severity: 'WARNING', summary, message: naming },
  ]);
  expect((await lab.hub('doctor')).stdout).toContain('webserver');

  await lab.apply({ do: 'set-firewall', cluster: 'edge', firewall: objects });
  await lab.hub('scan');
  expect(await lab.hubJson('status')).toEqual([]);
});

test("a template is transferred with a warning if the target's firewall is unreadable", async () => {
  const lab = await openLink();
  const fault = {
    kind: 'refuse',
    path: '/cluster/firewall/',
    status: 403,
    reason: 'Permission check failed',
  } as const;
  await lab.apply({ do: 'fault-on', cluster: 'edge', fault });
  await lab.run();
  expect(await lab.resolve('debian-1.0.0', 'edge1')).not.toBeNull();
  expect(await lab.hubJson('status')).toMatchObject([
    { code: 'FIREWALL_NOT_CHECKED', severity: 'WARNING', message: naming },
  ]);
});

test('a transfer does not clone if an object is deleted after the plan', async () => {
  const cluster = await openFollowedCluster({
    link: { from: 'lab', to: 'edge', token },
    replication: { templates: { exclude: { names: ['web-*'] } } },
  });
  await cluster.change({ do: 'set-firewall', cluster: 'edge', firewall: objects });
  for (const vmid of [7000, 7001])
    await cluster.change({
      do: 'add-guest',
      guest: { ...buildTemplate({ vmid, name: `web-${vmid}` }), firewall },
    });
  // The second transfer waits for the first.
  cluster.beforeRequest('/remote_migrate', [{ do: 'set-firewall', cluster: 'edge', firewall: {} }]);
  await cluster.wait(4 * minute);
  expect(cluster.requests.filter(({ path }) => /\/700\d\/clone$/.test(path))).toHaveLength(1);
  expect(new Set(await cluster.readWarnings())).toEqual(new Set(['FIREWALL_OBJECT_MISSING']));
});

test("the warning about a copy lasts while the copy's node is off", async () => {
  const site = await openNamesakeSite({ moreEdgeNodes: ['edge2', 'edge3'] });
  onTestFinished(() => site.hub.close());
  const { simulator } = site;
  const scan = () => site.hub.mutate('scanCluster', { clusterId: 'edge' });
  await simulator.control({ do: 'set-firewall', cluster: 'edge', firewall: objects });
  await site.make(300, 'image', { firewall });
  await site.settle();
  const { vmid = 0 } =
    site.listGuests().find(({ node, image }) => node === 'edge1' && image === 'image') ?? {};
  await simulator.control({ do: 'move-guest', cluster: 'edge', vmid, node: 'edge2' });
  await simulator.control({ do: 'set-firewall', cluster: 'edge', firewall: {} });
  await site.settle(1);
  const warning = await site.findProblem('FIREWALL_OBJECT_MISSING');
  expect(warning).toMatchObject({ severity: 'WARNING', message: naming });

  await simulator.control({ do: 'fault-on', cluster: 'edge', fault: { kind: 'node-off', node: 'edge2' } });
  await site.settle();
  await scan();
  expect(await site.findProblem('FIREWALL_OBJECT_MISSING')).toEqual(warning);

  await simulator.control({ do: 'fault-off', cluster: 'edge', kind: 'node-off' });
  await simulator.control({ do: 'set-firewall', cluster: 'edge', firewall: objects });
  await site.settle();
  expect(await site.findProblem('FIREWALL_OBJECT_MISSING')).toBeUndefined();
});
