/** Tests that nothing is reported as missing only because the account may not see it. */
import { expect, test } from 'vitest';
import { labToEdge, openScenario, snippetAccess } from '../support/environment/scenario.ts';

const config = { cicustom: 'vendor=local:snippets/v.yaml' };

test('the standard role gets no warning about a snippet that every node has', async () => {
  const lab = await openScenario('one-template');
  const file = {
    storage: 'local',
    name: 'snippets/v.yaml',
    format: 'raw',
    content: 'snippets',
    size: 64,
  } as const;
  for (const { name: node } of lab.state().nodes)
    await lab.apply({ do: 'add-volume', volume: { ...file, node } });
  await lab.set(9000, config);
  expect(JSON.stringify(await lab.hubJson('replicate', 'plan'))).not.toContain('SNIPPET_MISSING');
  expect(await lab.run()).toMatchObject({ code: 0 });
  expect(JSON.stringify(await lab.hubJson('status'))).not.toContain('SNIPPET_MISSING');
});

test.each([
  ['one-template', 'lab', []],
  ['link', 'edge', [labToEdge]],
])(
  'a scan ends a stored warning about a snippet that cannot be checked (%s)',
  async (world, cluster, links) => {
    const lab = await openScenario(world, { links });
    await lab.set(9000, config);
    await lab.apply({ do: 'set-acl', cluster, acl: snippetAccess });
    await lab.run();
    expect(JSON.stringify(await lab.hubJson('status'))).toContain('SNIPPET_MISSING');
    await lab.apply({ do: 'remove-acl', cluster, acl: snippetAccess });
    await lab.hub('scan');
    expect(JSON.stringify(await lab.hubJson('status'))).not.toContain('SNIPPET_MISSING');
  },
);

test("a bridge that only the link's token may see does not block a transfer", async () => {
  const lab = await openScenario('link', {
    links: [{ ...labToEdge, bridge: 'vmbr1' }],
    change: (cluster) => ({
      ...cluster,
      nodes: cluster.nodes.map((node) => ({ ...node, bridges: ['vmbr0', 'vmbr1'] })),
    }),
  });
  const acl = { path: '/sdn/zones/localnetwork/vmbr1', id: 'hub@pve', role: 'NoAccess' };
  await lab.apply({ do: 'set-acl', cluster: 'edge', acl });
  expect(await lab.hubJson('link', 'plan')).toMatchObject([{ lines: [{ state: 'WAITING' }] }]);
});

test('a locked clone is reported as abandoned only if the account would see its task', async () => {
  const lab = await openScenario('one-template');
  const acl = { path: '/nodes', id: 'hub@pve', role: 'NoAccess' };
  await lab.apply({ do: 'set-acl', acl });
  await lab.add(500, 'web', { template: false, disks: [], config: { lock: 'clone' } });
  await lab.hub('scan');
  expect(JSON.stringify(await lab.hubJson('status'))).not.toContain('LEFTOVER_GUEST');
  await lab.apply({ do: 'remove-acl', acl });
  await lab.hub('scan');
  expect(JSON.stringify(await lab.hubJson('status'))).toContain('LEFTOVER_GUEST');
});
