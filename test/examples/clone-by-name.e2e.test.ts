/** Runs the scripts in examples/clone-by-name against a server and a simulated cluster. */
import { execFile } from 'node:child_process';
import { existsSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { z } from 'zod';
import { startSimulator, type StartedSimulator } from '../../src/simulator/simulator.ts';
import { findWorld, readWorld } from '../../src/simulator/world/schema.ts';
import { createTempFolder, startHub, type RunningHub } from '../cli/support.ts';
import { apiToken } from '../server/access/callers.ts';
import { findProgram } from '../support/find-program.ts';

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
  hub = startHub(['serve', '--port', '0', '--json'], { ...temp, environment: { API_TOKEN: apiToken } });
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
    API_TOKEN: apiToken,
    HUB_TOKEN: apiToken,
    PVE_URL: address.url,
    PVE_TOKEN: token,
    PVE_CA: join(temp.folder, 'ca.pem'),
  };
  const url = `${environment['HUB_URL']}/api/families/debian/channels/latest?node=pve`;
  const headers = { authorization: `Bearer ${apiToken}` };
  await vi.waitFor(async () => expect((await fetch(url, { headers })).status).toBe(200), { timeout: 15_000 });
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

test('wait-until-ready.sh succeeds if the version becomes ready before the timeout', async () => {
  const wait = join(examples, 'wait-until-ready.sh');
  const { stdout } = await run(wait, ['debian', '12'], { env: environment });
  expect(stdout).toBe('debian 12 is ready\n');
  const runs = await fetch(`${environment['HUB_URL']}/graphql?query={replicationRuns{nodes{trigger}}}`, {
    headers: { authorization: `Bearer ${apiToken}` },
  });
  expect(await runs.text()).toContain('"trigger":"MUTATION"');
  const result = run(wait, ['debian', '13'], { env: { ...environment, MINUTES: '0' } });
  await expect(result).rejects.toMatchObject({ code: 1, stdout: '' });
});

function runPlaybook(channel: string) {
  const { HUB_URL, PVE_URL, PVE_CA } = environment;
  const names = { hub_url: HUB_URL, pve_url: PVE_URL, pve_ca: PVE_CA, template: 'debian', node: 'pve' };
  const args = [
    '-vvv',
    '-e',
    JSON.stringify({ ...names, channel, clone: 'web-3' }),
    join(examples, 'clone.yaml'),
  ];
  return run('ansible-playbook', args, { env: environment });
}

test("the Ansible playbook clones the channel's template without printing tokens", async () => {
  const { stdout, stderr } = await runPlaybook('latest');
  for (const secret of [token, apiToken]) expect(stdout + stderr).not.toContain(secret);
  const [, vmid] = /VMID (\d+) is a clone of 9000, version 12/.exec(stdout) ?? [];
  expect((await readGuests()).get(Number(vmid))).toBe('web-3');
});

test('the Ansible playbook reports a failed lookup without printing the token', async () => {
  const result = runPlaybook('stable');
  await expect(result).rejects.toMatchObject({
    stdout: expect.stringMatching(/Status code was 404.*stable/),
  });
  await expect(result).rejects.toMatchObject({ stdout: expect.not.stringContaining(apiToken) });
});

test("the simulator's certificate passes the strict validation that recent Python versions use", async () => {
  const { PVE_URL = '', PVE_CA = '' } = environment;
  const flags = ['-x509_strict', '-CAfile', PVE_CA, '-connect', new URL(PVE_URL).host];
  const result = run('openssl', ['s_client', ...flags]);
  result.child.stdin?.end();
  expect((await result).stdout).toContain('Verification: OK');
});

test('OpenTofu needs an API token to look up the template in clone.tf', async () => {
  const program = findProgram(['tofu'], {});
  if (!program) throw new Error('OpenTofu is not installed. See docs/development/testing.md.');
  const lookup = readFileSync(join(examples, 'clone.tf'), 'utf8').replaceAll(
    /^.*bpg\/proxmox.*$|^resource [^]*/gm,
    '',
  );
  // conda-forge installs the provider next to the program, under the name of Terraform's registry.
  const plugins = join(realpathSync(program), '..', '..', 'plugins');
  const isLocal = existsSync(plugins);
  writeFileSync(
    join(temp.folder, 'main.tf'),
    isLocal ? lookup.replace('hashicorp/', 'registry.terraform.io/$&') : lookup,
  );
  const env = { ...environment, TF_VAR_hub_url: environment['HUB_URL'], TF_VAR_node: 'pve' };
  const tofu = (...args: string[]) => run(program, [...args, '-no-color'], { cwd: temp.folder, env });
  await tofu('init', ...(isLocal ? [`-plugin-dir=${plugins}`] : []));
  const plan = ['plan', '-var=family=debian', '-var=channel=latest'];
  const { stdout } = await tofu(...plan, `-var=hub_token=${apiToken}`);
  expect(stdout).toContain('template_vmid = 9000');
  expect(stdout).not.toContain(apiToken);
  await expect(tofu(...plan)).rejects.toMatchObject({
    stderr: expect.stringContaining('Authentication required'),
  });
});
