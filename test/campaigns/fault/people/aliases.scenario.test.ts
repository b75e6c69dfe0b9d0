import { expect, onTestFinished, test } from 'vitest';
import { actions } from './actions.ts';
import { openSession } from './sequence.ts';
import type { Session } from './session.ts';
import { alias, locations } from './world.ts';

function listHolders({ guests }: Session): string[] {
  return guests
    .filter(({ name }) => name === alias)
    .map(({ node, image }) => `${node} ${image}`)
    .toSorted();
}

function everywhere(image: string): string[] {
  return locations.map(({ node }) => `${node} ${image}`).toSorted();
}

/** Promotes another version, and kills the server while Proxmox handles the second rename. */
async function crashDuringRename() {
  const session = await openSession('local-lvm');
  const { hub } = session;
  onTestFinished(() => hub.close());
  await hub.start();
  expect(listHolders(session)).toEqual(everywhere('image-1'));
  let renames = 0;
  session.beforeRequest = ({ method, body }) => {
    const isRename = method === 'PUT' && new URLSearchParams(body?.toString()).has('name');
    if (isRename && (renames += 1) === 2) hub.kill();
    return Promise.resolve();
  };
  await hub.mutate('promoteVersion', { family: 'debian', version: '3.0.0', channel: 'stable' });
  session.model.stable = 'image-3';
  expect(listHolders(session).length).toBeGreaterThan(locations.length);

  const copies: string[] = [];
  session.beforeRequest = ({ path }) => {
    if (/\/(?:clone|remote_migrate)$/.test(path)) copies.push(path);
    return Promise.resolve();
  };
  return { session, hub, copies };
}

test('a crash during a rename, and later a lost database, cause no new copy and leave one holder per node', async () => {
  const { session, hub, copies } = await crashDuringRename();
  const before = session.guests;
  await hub.stop();
  await hub.start();
  await session.run();
  expect(listHolders(session)).toEqual(everywhere('image-3'));
  // The promotion itself needs one copy: the replica that carries the alias next to the user's original.
  const added = session.guests.filter(({ id }) => !before.some((guest) => guest.id === id));
  expect(added.map(({ node, name }) => `${node} ${name}`)).toEqual([`pve1 ${alias}`]);
  expect(copies.splice(0)).toHaveLength(1);

  await actions['lose-database'](session);
  await session.run();
  expect(listHolders(session)).toEqual(everywhere('image-3'));
  expect(copies).toEqual([]);
  expect(session.oracle.violations).toEqual([]);
});

test('a database that is lost in the middle of a rename causes no new copy and leaves the alias where it is', async () => {
  const { session, hub, copies } = await crashDuringRename();
  const holders = listHolders(session);
  await actions['lose-database'](session);
  await hub.mutate('replicate', {});
  await hub.wait(10_000);
  // Proxmox has no record of which version was promoted last, so only an administrator can decide.
  expect(listHolders(session)).toEqual(holders);
  expect(copies).toEqual([]);
  expect(session.oracle.violations).toEqual([]);
});
