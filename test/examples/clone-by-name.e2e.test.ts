/** Runs the scripts in examples/clone-by-name against a server and a simulated cluster. */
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
const temp = createTempFolder();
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
  writeFileSync(join(temp.folder, 'clusters.json'), JSON.stringify({ clusters, families }), { mode: 0o600 });
  writeFileSync(join(temp.folder, 'ca.pem'), ca);
  hub = startHub(['serve', '--port', '0', '--json'], temp);
  const [line] = await hub.waitFor(/^\{"url":.*$/);
  // Put a `hub` command on the PATH, as an installation would.
  const program = join(import.meta.dirname, '..', '..', 'src', 'cli', 'main.ts');
  const command = `#!/bin/sh\nexec "${process.execPath}" "${program}" "$@"\n`;
  writeFileSync(join(temp.folder, 'hub'), command, { mode: 0o755 });
  environment = {
    PATH: `${temp.folder}:${process.env['PATH'] ?? ''}`,
    HOME: temp.folder,
    LC_ALL: 'C.UTF-8',
    HUB_URL: z.object({ url: z.string() }).parse(JSON.parse(line)).url,
    PVE_URL: address.url,
    PVE_TOKEN: token,
    PVE_CA: join(temp.folder, 'ca.pem'),
  };
  const url = `${environment['HUB_URL']}/api/families/debian/channels/latest?node=pve`;
  await vi.waitFor(async () => expect((await fetch(url)).status).toBe(200), { timeout: 15_000 });
});
afterAll(async () => {
  hub.kill();
  await hub.ended;
  await running.close();
  temp.remove();
});

/** Returns the names of the simulated guests by VMID. */
async function readGuests(): Promise<Map<number, string>> {
  const { stdout } = await run(
    'curl',
    ['-sS', '--cacert', environment['PVE_CA'] ?? '', '-H', `Authorization: PVEAPIToken=${token}`].concat(
      `${environment['PVE_URL']}/api2/json/nodes/pve/qemu`,
    ),
  );
  const responseSchema = z.object({ data: z.array(z.object({ vmid: z.coerce.number(), name: z.string() })) });
  return new Map(responseSchema.parse(JSON.parse(stdout)).data.map(({ vmid, name }) => [vmid, name]));
}

test("clone.sh clones the channel's template and prints the new VMID", async () => {
  const { stdout } = await run(join(examples, 'clone.sh'), ['debian', 'pve', 'web-1'], { env: environment });
  expect(stdout).toMatch(/^\d+\n$/);
  expect((await readGuests()).get(Number(stdout))).toBe('web-1');
});

test('clone.sh fails without cloning if the channel does not exist', async () => {
  const before = await readGuests();
  const result = run(join(examples, 'clone.sh'), ['debian@stable', 'pve', 'web-2'], { env: environment });
  await expect(result).rejects.toMatchObject({
    code: 1,
    stdout: '',
    stderr: expect.stringMatching(/stable/),
  });
  expect(await readGuests()).toEqual(before);
});

test('wait-until-ready.sh succeeds for a ready version and times out otherwise', async () => {
  const wait = join(examples, 'wait-until-ready.sh');
  const { stdout } = await run(wait, ['debian', '12'], { env: environment });
  expect(stdout).toBe('debian 12 is ready\n');
  const result = run(wait, ['debian', '13'], { env: { ...environment, MINUTES: '0' } });
  await expect(result).rejects.toMatchObject({ code: 1, stdout: '' });
});

test("the Ansible playbook clones the channel's template", async () => {
  const { HUB_URL, PVE_URL, PVE_CA } = environment;
  const names = { hub_url: HUB_URL, pve_url: PVE_URL, pve_ca: PVE_CA, template: 'debian', node: 'pve' };
  const args = ['-e', JSON.stringify({ ...names, clone: 'web-3' }), join(examples, 'clone.yaml')];
  const { stdout } = await run('ansible-playbook', args, { env: environment });
  const [, vmid] = /VMID (\d+) is a clone of 9000, version 12/.exec(stdout) ?? [];
  expect((await readGuests()).get(Number(vmid))).toBe('web-3');
});
