import { expect, test } from 'vitest';
import { listGuests, northToSouth, openSites, pick, readSites } from './support/two-sites.ts';

test('the transfer of a template that has a hook script is blocked before any clone is created', async () => {
  const world = await readSites();
  for (const guest of world.clusters[0]?.guests ?? [])
    if (guest.vmid === 9000) guest.config = { ...guest.config, hookscript: 'local:snippets/hook.sh' };
  const open = await openSites({ world, links: [northToSouth({ templates: pick('debian-12') })] });
  try {
    const before = listGuests(open, 'south').length;
    const server = open.boot();
    await open.settle(server);
    const [seen] = (server.links && (await open.drive(server.links.plan({})))) ?? [];
    const line = seen?.plan.lines.find(({ sourceVmid }) => sourceVmid === 9000);
    expect(line?.reason).toMatchObject({ code: 'HOOK_SCRIPT' });
    expect(listGuests(open, 'south')).toHaveLength(before);
    expect(open.simulator.state().clusters[0]?.counts.clones).toBe(0);
  } finally {
    await open.close();
  }
});
