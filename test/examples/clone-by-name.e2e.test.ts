/** The scripts of examples/clone-by-name, run against a hub and a simulated cluster. */
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { z } from 'zod';
import { startSimulator, type StartedSimulator } from '../../src/simulator/simulator.ts';
import { findWorld, readWorld } from '../../src/simulator/world/schema.ts';
import { createTempFolder, startHub, type RunningHub } from '../cli/support.ts';

const run = promisify(execFile);
const examples = join(import.meta.dirname, '..', '..', 'examples', 'clone-by-name');
const place = createTempFolder();
const token = 'root@pam!small=00000000-0000-4000-8000-000000000001';
const families = [
  { name: 'debian', originals: { names: ['debian-??'] }, version: { pattern: 'debian-(?<version>.+)' } },
];
let running: StartedSimulator;
let hub: RunningHub;
let environment: Record<string, string>;

beforeAll(async () => {
  running = await startSimulator({ world: await readWorld(findWorld('small')) });
  const [address] = running.addresses;
  if (!address) throw new Error('the simulator has no address');
  const { host, port, fingerprint, ca } = address;
  const clusters = [{ id: 'small', host, port, token, fingerprint }];
  writeFileSync(join(place.folder, 'clusters.json'), JSON.stringify({ clusters, families }), { mode: 0o600 });
  writeFileSync(join(place.folder, 'ca.pem'), ca);
  hub = startHub(['serve', '--port', '0', '--json'], place);
  const [line] = await hub.waitFor(/^\{"url":.*$/);
  // `hub` as it is called once installed.
  const program = join(import.meta.dirname, '..', '..', 'src', 'cli', 'main.ts');
  const command = `#!/bin/sh\nexec "${process.execPath}" "${program}" "$@"\n`;
  writeFileSync(join(place.folder, 'hub'), command, { mode: 0o755 });
  environment = {
    PATH: `${place.folder}:${process.env['PATH'] ?? ''}`,
    HOME: place.folder,
    LC_ALL: 'C.UTF-8',
    HUB_URL: z.object({ url: z.string() }).parse(JSON.parse(line)).url,
    PVE_URL: address.url,
    PVE_TOKEN: token,
    PVE_CA: join(place.folder, 'ca.pem'),
  };
  const url = `${environment['HUB_URL']}/api/families/debian/channels/latest?node=pve`;
  await vi.waitFor(async () => expect((await fetch(url)).status).toBe(200), { timeout: 15_000 });
});
afterAll(async () => {
  hub.kill();
  await hub.ended;
  await running.close();
  place.remove();
});

/** Guests of the simulated cluster by VMID. */
async function readGuests(): Promise<Map<number, string>> {
  const { stdout } = await run(
    'curl',
    ['-sS', '--cacert', environment['PVE_CA'] ?? '', '-H', `Authorization: PVEAPIToken=${token}`].concat(
      `${environment['PVE_URL']}/api2/json/nodes/pve/qemu`,
    ),
  );
  const answer = z.object({ data: z.array(z.object({ vmid: z.coerce.number(), name: z.string() })) });
  return new Map(answer.parse(JSON.parse(stdout)).data.map(({ vmid, name }) => [vmid, name]));
}

test('the shell script clones what the channel points to, and prints the VMID', async () => {
  const { stdout } = await run(join(examples, 'clone.sh'), ['debian', 'pve', 'web-1'], { env: environment });
  expect(stdout).toMatch(/^\d+\n$/);
  expect((await readGuests()).get(Number(stdout))).toBe('web-1');
});

test('the shell script says what is wrong, and clones nothing', async () => {
  const before = await readGuests();
  const asked = run(join(examples, 'clone.sh'), ['debian@stable', 'pve', 'web-2'], { env: environment });
  await expect(asked).rejects.toMatchObject({ code: 1, stdout: '', stderr: expect.stringMatching(/stable/) });
  expect(await readGuests()).toEqual(before);
});

test('a build waits until its version is ready', async () => {
  const wait = join(examples, 'wait-until-ready.sh');
  const { stdout } = await run(wait, ['debian', '12'], { env: environment });
  expect(stdout).toBe('debian 12 is ready\n');
  const asked = run(wait, ['debian', '13'], { env: { ...environment, MINUTES: '0' } });
  await expect(asked).rejects.toMatchObject({ code: 1, stdout: '' });
});

test('the playbook does the same', async () => {
  const { HUB_URL, PVE_URL, PVE_CA } = environment;
  const names = { hub_url: HUB_URL, pve_url: PVE_URL, pve_ca: PVE_CA, template: 'debian', node: 'pve' };
  const words = ['-e', JSON.stringify({ ...names, clone: 'web-3' }), join(examples, 'clone.yaml')];
  const { stdout } = await run('ansible-playbook', words, { env: environment });
  const [, vmid] = /VMID (\d+) is a clone of 9000, version 12/.exec(stdout) ?? [];
  expect((await readGuests()).get(Number(vmid))).toBe('web-3');
});
