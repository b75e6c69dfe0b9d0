import { expect, test } from 'vitest';
import { openScenario } from './support/scenario.ts';

async function openReplicated(world = 'three') {
  const field = await openScenario(world);
  if (world === 'three') await field.add(9001, 'alpine-3');
  await field.run();
  const replicas = () => field.guests().filter(({ vmid }) => vmid < 9000);
  return {
    ...field,
    replicas,
    names: () => replicas().map(({ name }) => name),
    remove: (...args: string[]) => field.hub('replicate', 'remove', '--yes', ...args),
  };
}

test('replicas that are removed with --exclude-sources are not recreated', async () => {
  const field = await openReplicated();
  await field.remove('--source', '9000', '--exclude-sources', '--dry-run');
  expect(field.replicas()).toHaveLength(4);
  expect(await field.hubJson('replicate', 'policy', 'show')).toMatchObject([{ source: 'DEFAULT' }]);
  expect(await field.remove('--source', '9000', '--exclude-sources')).toMatchObject({ code: 0 });
  await field.run();
  expect(field.names()).toEqual(['alpine-3-replica', 'alpine-3-replica']);
});

test('the --excluded option removes replicas that the policy excludes', async () => {
  const field = await openReplicated();
  const changes = ['mode=ON_DEMAND', 'templates.exclude.names=debian-*', 'nodes.exclude=pve2'];
  await field.hub('replicate', 'policy', 'set', 'lab', ...changes);
  expect(await field.remove('--excluded')).toMatchObject({ code: 0 });
  expect(field.replicas()).toMatchObject([{ name: 'alpine-3-replica', node: 'pve3' }]);
  expect(await field.remove('--excluded', '--json')).toMatchObject({ code: 0, stdout: '[]\n' });
});

test('removing replicas with --excluded keeps the last copies of a deleted original', async () => {
  const field = await openReplicated();
  await field.delete(9000);
  field.configure({ replication: { mode: 'SELECTED' } });
  await field.remove('--excluded');
  expect(field.names()).toEqual(['debian-1.0.0-replica', 'debian-1.0.0-replica']);
});

test('removing replicas with --excluded deletes the replicas that shared storage makes unnecessary', async () => {
  const field = await openReplicated('ceph');
  expect(field.replicas()).not.toEqual([]);
  field.configure({ replication: { sharedStorage: 'skip' } });
  await field.remove('--excluded');
  expect(field.replicas()).toEqual([]);
});

test('the --all option removes only unprotected replicas', async () => {
  const field = await openReplicated();
  const { vmid = 0, node } = field.replicas()[0] ?? {};
  await field.admin('POST', `/nodes/${node}/qemu/${vmid}/clone`, { newid: '9500', full: '1' });
  await field.admin('POST', `/nodes/${node}/qemu/9500/template`);
  await field.set(vmid, { protection: '1' });
  await field.hub('replicate', 'pause');
  expect(await field.remove('--all')).toMatchObject({ code: 1 });
  expect(new Set(field.guests().map((guest) => guest.vmid))).toEqual(new Set([vmid, 9000, 9001, 9500]));
});

test('a request to remove replicas is rejected if its selection is missing, ambiguous or unknown', async () => {
  const { hub } = await openScenario('three');
  expect(await hub('replicate', 'remove')).toMatchObject({ code: 2 });
  expect(await hub('replicate', 'remove', '100', '--all')).toMatchObject({ code: 2 });
  expect((await hub('replicate', 'remove', '--source', '777', '--json')).stderr).toContain(
    'TEMPLATE_NOT_FOUND',
  );
});
