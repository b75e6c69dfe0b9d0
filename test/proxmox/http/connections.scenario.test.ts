/** Renewed certificates, replaced tokens and hosts that are off, over real TLS connections. */
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import type { SimulatorAddress } from '../../../src/simulator/simulator.ts';
import { nodeSchema } from '../../../src/simulator/world/schema.ts';
import { runHubInProcess } from '../../cli/support.ts';
import { openScenario } from '../../support/environment/scenario.ts';

const dayMs = 86_400_000;
const token = 'hub@pve!hub=00000000-0000-4000-8000-000000000001';
const newSecret = '22222222-2222-4222-8222-222222222222';
const newToken = `hub@pve!next=${newSecret}`;

/** Opens an address that leads to `target`. Another target stands for a renewal, and none for a host that is off. */
async function openHost(target: SimulatorAddress | undefined) {
  const host = { target, address: '' };
  const server = createServer((socket) => {
    if (!host.target) {
      socket.destroy();
      return;
    }
    const upstream = connect(host.target.port, host.target.host);
    socket.on('error', () => upstream.destroy()).pipe(upstream);
    upstream.on('error', () => socket.destroy()).pipe(socket);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  host.address = `127.0.0.1:${z.object({ port: z.number() }).parse(server.address()).port}`;
  return host;
}

/** Opens a cluster with two certificates, and an empty one with the same node names that accepts only `token`. */
async function openLab({ tokenDays = 0, isOfficeAlone = false } = {}) {
  const expire = tokenDays && Math.floor((Date.now() + tokenDays * dayMs) / 1000);
  const lab = await openScenario('separated-token', {
    tls: true,
    change: (cluster) => ({
      ...cluster,
      nodes: cluster.nodes.map((node, index) => (index === 1 ? { ...node, host: '127.0.0.21' } : node)),
      tokens: [
        ...cluster.tokens.map((entry) => ({ ...entry, privsep: false, expire })),
        { user: 'hub@pve', id: 'next', secret: newSecret, privsep: false, expire: 0 },
      ],
    }),
    beside: (cluster) => ({
      ...cluster,
      id: 'office',
      guests: [],
      tokens: cluster.tokens.slice(0, -1),
      ...(isOfficeAlone && { name: null, nodes: cluster.nodes.slice(0, 1) }),
    }),
  });
  const [pve1, pve2, office] = lab.addresses;
  if (!pve1 || !pve2 || !office) throw new Error('the simulator lacks an address');
  const file = join(lab.folder, 'clusters.json');
  const [first, second] = [await openHost(pve1), await openHost(pve2)];
  const fingerprint = [pve1, pve2, office].map((address) => address.fingerprint);
  const hub = (args: string[], variables: Record<string, string> = {}) =>
    runHubInProcess(args, { ...lab, environment: { CLUSTERS_FILE: file, ...variables } });
  rmSync(file);
  return {
    lab,
    pve1,
    pve2,
    office,
    first,
    second,
    file,
    fingerprint,
    hub,
    init: (args: string[], secret = token) =>
      hub(['init', '--yes', '--id=lab', ...args], { PVE_TOKEN: secret }),
    write: (entry: object = {}) => {
      const defaults = { id: 'lab', host: [first.address, second.address], token, fingerprint };
      writeFileSync(file, JSON.stringify({ clusters: [{ ...defaults, ...entry }] }), { mode: 0o600 });
    },
    read: () => JSON.parse(readFileSync(file, 'utf8')).clusters[0],
    scan: async () => (await hub(['scan'])).code,
  };
}

function trust(ca: string): void {
  const before = getCACertificates();
  setDefaultCACertificates([ca]);
  onTestFinished(() => setDefaultCACertificates(before));
}

test('the setup does not pin a certificate that verifies, so a renewal changes nothing', async () => {
  const { pve1, pve2, first, init, read, scan } = await openLab();
  trust(pve1.ca);
  expect(await init([`--address=${first.address}`, `--fingerprint=${'ab'.repeat(32)}`])).toMatchObject({
    code: 1,
  });
  expect(await init([`--address=${first.address}`])).toMatchObject({ code: 0 });
  expect(read()).not.toHaveProperty('fingerprint');
  first.target = pve2;
  expect(await scan()).toBe(0);
});

test('the setup saves the nodes that it can verify, so the cluster outlasts the entered one', async () => {
  const lab = await openScenario('separated-token', {
    tls: true,
    change: (cluster) => ({
      ...cluster,
      nodes: [
        { name: 'pve1', ip: '127.0.0.1' },
        { name: 'pve2', ip: '127.0.0.21', host: '127.0.0.21' },
        { name: 'absent', ip: '127.0.0.22' },
        { name: 'misplaced', ip: '127.0.0.23' },
        { name: 'pve3', ip: '127.0.0.24', host: '127.0.0.23' },
      ].map((node) => nodeSchema.parse(node)),
      tokens: cluster.tokens.map((entry) => ({ ...entry, privsep: false })),
    }),
  });
  const [pve1, pve2] = lab.addresses;
  if (!pve1 || !pve2) throw new Error('the simulator lacks an address');
  const file = join(lab.folder, 'clusters.json');
  rmSync(file);
  const hub = (args: string[], variables = {}) =>
    runHubInProcess(args, { ...lab, environment: { CLUSTERS_FILE: file, COLUMNS: '80', ...variables } });
  const flags = ['--yes', `--address=${pve2.url}`, `--fingerprint=${pve2.fingerprint}`];
  const { stdout } = await hub(['init', ...flags], { PVE_TOKEN: token });
  expect(stdout).toMatch(/Not added[^]*absent[^]*misplaced[^]*pve3/);
  expect(JSON.parse(readFileSync(file, 'utf8')).clusters).toMatchObject([
    {
      host: [pve2, pve1].map(({ host, port }) => `${host}:${port}`),
      fingerprint: [pve2.fingerprint, pve1.fingerprint],
    },
  ]);

  await lab.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve2' } });
  expect((await hub(['scan'])).code).toBe(0);
});

test('renewing the pin of a certificate that verifies removes the pin', async () => {
  const { pve1, write, read, hub, scan } = await openLab();
  trust(pve1.ca);
  write({ fingerprint: 'ab'.repeat(32), verify_ssl: false });
  expect((await hub(['cluster', 'pin', 'lab', '--replace', '--yes'])).stdout).toContain('SIGHUP');
  expect(Object.keys(read())).toEqual(['id', 'host', 'token']);
  expect(await scan()).toBe(0);
});

test('a pin is renewed while one host is off, which keeps its pin', async () => {
  const { pve1, pve2, first, second, write, read, hub, scan } = await openLab();
  write({ fingerprint: ['ab'.repeat(32), pve2.fingerprint] });
  second.target = undefined;
  const { code, stdout } = await hub(['cluster', 'pin', 'lab', '--replace', '--yes']);
  expect(code).toBe(0);
  expect(stdout).toContain(second.address);
  expect(stdout).toContain('SIGHUP');
  expect(await scan()).toBe(0);
  [first.target, second.target] = [undefined, pve2];
  expect(await scan()).toBe(0);
  first.target = pve1;
  expect((await hub(['cluster', 'pin', 'lab', '--json'])).stderr).toContain('SIGHUP');
  expect(read().fingerprint).toEqual([pve1.fingerprint, pve2.fingerprint]);
});

test('the setup replaces a token as the doctor advises, but only with one that works', async () => {
  const { first, write, read, hub, init, scan } = await openLab();
  write({ token: 'hub@pve!next=regenerated' });
  expect((await hub(['doctor'])).stdout).toMatch(/clusters file.*template-hub init.*PVE_TOKEN.*SIGHUP/);
  const address = [`--address=${first.address}`];
  expect(await init(address, 'hub@pve!next=wrong')).toMatchObject({ code: 1 });
  expect(read().token).toBe('hub@pve!next=regenerated');
  expect(await init(address, newSecret)).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('SIGHUP'),
  });
  expect(read().token).toBe(newToken);
  expect(await scan()).toBe(0);

  write({ token: undefined });
  expect((await init(address, newToken)).stdout).toContain('PVE_TOKEN_LAB');
  expect(read()).not.toHaveProperty('token');
});

test('status warns before the token and the pinned certificate expire, without another scan', async () => {
  const { lab, pve1, write, hub, scan } = await openLab({ tokenDays: 20 });
  const listWarnings = async (days: number) => {
    const clock = { sleep: lab.clock.sleep.bind(lab.clock), now: () => Date.now() + days * dayMs };
    const { stdout } = await runHubInProcess(['status', '--json'], { folder: lab.folder, clock });
    return [...new Set(stdout.match(/\w+_EXPIRING/g))].sort();
  };
  write();
  await scan();
  expect(await listWarnings(5)).toEqual([]);
  expect(await listWarnings(7)).toEqual(['TOKEN_EXPIRING']);
  expect(await listWarnings(717)).toEqual(['CERTIFICATE_EXPIRING', 'TOKEN_EXPIRING']);
  trust(pve1.ca);
  write({ token: newToken });
  await hub(['cluster', 'pin', 'lab', '--replace', '--yes']);
  await scan();
  expect(await listWarnings(717)).toEqual([]);
});

test('the setup refuses hosts of different clusters, whether or not they share the token', async () => {
  const { pve2, office, first, second, file, fingerprint, init } = await openLab();
  const args = [`--address=${first.address},${second.address}`, `--fingerprint=${fingerprint.join()}`];
  second.target = office;
  for (const secret of [token, newToken]) {
    const { code, stderr } = await init(args, secret);
    expect({ code, isSaved: existsSync(file) }).toEqual({ code: 1, isSaved: false });
    expect(stderr).toContain(`${second.address} is not in the same cluster`);
  }
  second.target = pve2;
  expect(await init(args)).toMatchObject({ code: 0 });
});

test('failover skips a host of another cluster after a restart, and the doctor reports it', async () => {
  const { lab, pve2, office, first, second, write, hub, scan } = await openLab();
  const diagnose = async () => JSON.parse((await hub(['doctor', '--json'])).stdout)[0].checks;
  const foreign = { subject: 'hosts', level: 'fail', message: expect.stringContaining(second.address) };
  write({ host: first.address });
  expect(await scan()).toBe(0);
  write();
  second.target = office;
  expect(await diagnose()).toContainEqual(foreign);

  first.target = undefined;
  expect(await scan()).toBe(1);
  expect(await lab.hubJson('template', 'show', '9000')).toMatchObject([{ state: 'PRESENT' }]);
  expect(await diagnose()).toContainEqual(foreign);
  second.target = pve2;
  expect(await scan()).toBe(0);
});

test.each([true, false])(
  'an entry stays with its cluster when the first host leaves (stand-alone: %s)',
  async (isOfficeAlone) => {
    const { lab, office, first, second, write, hub, scan } = await openLab({ isOfficeAlone });
    const readStatus = async () => (await hub(['status', '--json'])).stdout;
    write();
    expect(await hub(['replicate', 'run'])).toMatchObject({ code: 0 });
    first.target = office;
    expect((await hub(['doctor'])).stdout).toContain(`${first.address} is not`);
    for (const target of [office, undefined]) {
      first.target = target;
      expect(await scan()).toBe(0);
      expect(await lab.hubJson('template', 'show', '9000')).toMatchObject([{ state: 'PRESENT' }]);
      expect(await readStatus()).toContain(`OTHER_CLUSTER/${first.address}`);
    }
    write({ host: second.address });
    expect(await hub(['replicate', 'run'])).toMatchObject({ code: 0 });
    expect(await readStatus()).not.toMatch(/OTHER_CLUSTER|UNVERIFIED/);
    expect(lab.state().counts.clones).toBe(1);
  },
);

test('an entry follows its only host out of the cluster only after the setup was run for it', async () => {
  const { lab, office, first, write, init, scan } = await openLab({ isOfficeAlone: true });
  write({ host: first.address });
  await scan();
  first.target = office;
  expect(await scan()).toBe(1);
  expect(await lab.hubJson('template', 'show', '9000')).toMatchObject([{ state: 'PRESENT' }]);
  expect(await init([`--address=${first.address}`, '--use=templates'])).toMatchObject({ code: 0 });
  expect(await scan()).toBe(0);
});

test.each([
  ['pinned certificate', []],
  ['pinned certificate', ['--id=lab']],
  ['CA', []],
  ['CA', ['--id=lab']],
])('the setup recognizes a cluster at a new address by its %s, with %j', async (sign, args) => {
  const { pve1, pve2, first, second, file, write, hub, scan } = await openLab();
  write({ host: first.address, fingerprint: pve1.fingerprint });
  await scan();
  const target = sign === 'CA' ? pve2 : pve1;
  [first.target, second.target] = [undefined, target];
  const flags = ['--yes', `--address=${second.address}`, `--fingerprint=${target.fingerprint}`, ...args];
  const result = await hub(['init', ...flags], sign === 'CA' ? { PVE_TOKEN: token } : {});
  expect(result).toMatchObject({ code: 0 });
  expect(JSON.parse(readFileSync(file, 'utf8')).clusters).toMatchObject([
    { id: 'lab', host: second.address },
  ]);
  expect(await scan()).toBe(0);
});

test.each([
  ['another token', { token: newToken }],
  ['proxy headers', { headers: { 'X-Proxy-Key': 'proxy-secret' } }],
])('an entry with %s moves to a host that only reports its CA once it is named', async (_name, secrets) => {
  const { pve1, pve2, first, second, write, read, hub, scan } = await openLab();
  write({ host: first.address, fingerprint: pve1.fingerprint, ...secrets });
  expect(await scan()).toBe(0);
  const before = read();
  first.target = undefined;
  const args = ['init', '--yes', `--address=${second.address}`, `--fingerprint=${pve2.fingerprint}`];
  expect(await hub(args, { PVE_TOKEN: token })).toMatchObject({ code: 2 });
  expect(read()).toEqual(before);
  expect(await hub([...args, '--id=lab'], { PVE_TOKEN: token })).toMatchObject({ code: 0 });
  expect(read().host).toBe(second.address);
});

test('the setup does not move an entry to a pinned host that has left the cluster', async () => {
  const { office, first, second, write, read, init, scan } = await openLab({ isOfficeAlone: true });
  write({ host: first.address });
  await scan();
  [first.target, second.target] = [undefined, office];
  const flags = [`--address=${second.address}`, `--fingerprint=${office.fingerprint}`, '--use=templates'];
  expect(await init(flags)).toMatchObject({ code: 2 });
  expect(await init([...flags, '--id=office'])).toMatchObject({ code: 0 });
  expect(read().host).toBe(first.address);
});

test('renewed certificates get a line per host, and are pinned only when confirmed', async () => {
  const { pve1, pve2, first, second, write, read, hub, scan } = await openLab();
  const hosts = [first, second, await openHost(pve1), await openHost(pve2)];
  const old = 'ab'.repeat(32);
  write({ host: hosts.map(({ address }) => address), fingerprint: old });
  await scan();
  const status = (await hub(['status', '--verbose'])).stdout.split('\n');
  const pin = ['cluster', 'pin', 'lab', '--replace'];
  expect(status.map((line) => line.trim())).toContain(`template-hub ${pin.join(' ')}`);
  const refused = await hub(pin);
  for (const { address, target } of hosts) {
    const line = status.find((text) => text.trim().startsWith(address));
    expect(line?.match(/(?:\w\w:){31}\w\w/g)).toEqual([target?.fingerprint]);
    expect(refused.stderr).toContain(`${address} (new)\n${target?.fingerprint}`);
  }
  expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining('ca_file') });
  expect(JSON.parse((await hub([...pin, '--json'])).stderr)).toHaveProperty('error');
  expect(read().fingerprint).toBe(old);
  expect((await hub([...pin, `--expect=${pve1.fingerprint},${pve2.fingerprint}`])).code).toBe(0);
  expect(await scan()).toBe(0);
});
