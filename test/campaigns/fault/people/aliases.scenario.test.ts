import { expect, onTestFinished, test } from 'vitest';
import { actions } from './actions.ts';
import { openSession } from './sequence.ts';
import { alias, locations } from './world.ts';

test('a crash during a rename and a lost database cause no new copy and leave one holder per node', async () => {
  const session = await openSession('local-lvm');
  const { hub, oracle } = session;
  onTestFinished(() => hub.close());
  const listHolders = () =>
    session.guests
      .filter(({ name }) => name === alias)
      .map(({ node, image }) => `${node} ${image}`)
      .toSorted();
  const everywhere = (image: string) => locations.map(({ node }) => `${node} ${image}`).toSorted();
  await hub.start();
  expect(listHolders()).toEqual(everywhere('image-1'));

  // The server dies while Proxmox handles the second rename, so it never learns the result.
  let renames = 0;
  session.beforeRequest = ({ method, body }) => {
    const isRename = method === 'PUT' && new URLSearchParams(body?.toString()).has('name');
    if (isRename && (renames += 1) === 2) hub.kill();
    return Promise.resolve();
  };
  await hub.mutate('promoteVersion', { family: 'debian', version: '3.0.0', channel: 'stable' });
  session.model.stable = 'image-3';
  expect(renames).toBeGreaterThanOrEqual(2);
  expect(listHolders()).not.toEqual(everywhere('image-1'));
  expect(listHolders()).not.toEqual(everywhere('image-3'));

  const copies: string[] = [];
  session.beforeRequest = ({ path }) => {
    if (/\/(?:clone|remote_migrate)$/.test(path)) copies.push(path);
    return Promise.resolve();
  };
  const before = session.guests;
  await hub.stop();
  await hub.start();
  await session.run();
  expect(listHolders()).toEqual(everywhere('image-3'));
  // The promotion itself needs one copy: the replica that carries the alias next to the user's original.
  const added = session.guests.filter(({ id }) => !before.some((guest) => guest.id === id));
  expect(added.map(({ node, name }) => `${node} ${name}`)).toEqual([`pve1 ${alias}`]);
  expect(copies.splice(0)).toHaveLength(1);

  await actions['lose-database'](session);
  await session.run();
  expect(listHolders()).toEqual(everywhere('image-3'));
  expect(copies).toEqual([]);
  expect(oracle.violations).toEqual([]);
});
