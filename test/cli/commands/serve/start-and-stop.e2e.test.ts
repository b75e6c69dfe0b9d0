/** Server startup, shutdown and signal handling. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest';
import manifest from '../../../../package.json' with { type: 'json' };
import { createKeyPair, createPem, fetchFingerprint } from '../../../support/certificates.ts';
import { countInterruptedCopies } from '../../../support/demo.ts';
import { createTempFolder } from '../../support.ts';

const root = join(import.meta.dirname, '..', '..', '..', '..');
const flags = manifest.config.nodeFlags.split(' ');
const temp = createTempFolder();
const children: ChildProcess[] = [];

beforeEach(() => writeFileSync(join(temp.folder, 'clusters.json'), '[]'));
afterAll(() => temp.remove());
afterEach(() => {
  for (const child of children.splice(0)) {
    for (const pid of [...listChildren(child.pid ?? 0), child.pid ?? 0]) kill(pid, 'SIGKILL');
  }
});

/** A child process and its output so far. */
interface Started {
  readonly child: ChildProcess;
  readonly written: () => string;
  waitFor(pattern: RegExp): Promise<string>;
  /** Resolves with the exit code and signal. */
  readonly ended: Promise<unknown[]>;
}

function start(command: string, args: readonly string[], environment: Record<string, string> = {}): Started {
  const env = {
    ...process.env,
    DATABASE_URL: `file:${join(temp.folder, 'hub.db')}`,
    CLUSTERS_FILE: join(temp.folder, 'clusters.json'),
    PORT: '0',
    OFFLINE: 'true',
    LOG_FORMAT: 'json',
    ...environment,
  };
  const child = spawn(command, args, { cwd: root, env, stdio: ['ignore', 'pipe', 'pipe'] });
  children.push(child);
  let text = '';
  const append = (chunk: Buffer) => (text += String(chunk));
  child.stdout.on('data', append);
  child.stderr.on('data', append);
  return {
    child,
    written: () => text,
    ended: once(child, 'exit'),
    waitFor: async (pattern) => {
      for (let attempt = 0; attempt < 800; attempt += 1) {
        const found = pattern.exec(text);
        if (found) return found[1] ?? found[0];
        if (child.exitCode !== null || child.signalCode !== null) break;
        await delay(50);
      }
      throw new Error(`The output never matched ${pattern}: ${text}`);
    },
  };
}

const listening = /"url":"(https?:[^"]+)"/;

/** Returns the PIDs of all descendants of a process. */
function listChildren(pid: number): number[] {
  const direct = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .filter((name) => readParent(name) === pid)
    .map(Number);
  return direct.flatMap((child) => [child, ...listChildren(child)]);
}

function readParent(pid: string): number | undefined {
  try {
    return Number(/\) \S (\d+)/.exec(readFileSync(`/proc/${pid}/stat`, 'utf8'))?.[1]);
  } catch (error) {
    // The process has already exited.
    if (error instanceof Error) return undefined;
    throw error;
  }
}

/** Returns the PID and arguments of the server process. */
function findServer({ child }: Started): { pid: number; args: string[] } {
  const pids = [child.pid ?? 0, ...listChildren(child.pid ?? 0)];
  const found = pids
    .map((pid) => ({ pid, args: readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0') }))
    .find(
      ({ args }) => args.some((word) => /\b(?:main\.ts|template-hub\.js)$/.test(word)) && args[0] !== 'sh',
    );
  if (!found) throw new Error(`No server found in the process tree of ${child.pid}`);
  return found;
}

function kill(pid: number, signal: NodeJS.Signals): void {
  spawnSync('kill', [`-${signal.slice(3)}`, String(pid)]);
}

/** Opens a subscription. `whole` resolves with the full response when the stream closes. */
async function subscribe(url: string): Promise<{ first: Promise<unknown>; whole: Promise<string> }> {
  const response = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', accept: 'text/event-stream' },
    body: JSON.stringify({ query: 'subscription { templateChanged { databaseId } }' }),
  });
  expect(response.status).toBe(200);
  return { first: Promise.resolve(response), whole: response.text().catch(() => 'disconnected') };
}

const closed = ['ECONNREFUSED', 'ECONNRESET'];

async function isListening(url: string): Promise<boolean> {
  const { hostname, port } = new URL(url);
  const socket = connect(Number(port), hostname);
  try {
    await once(socket, 'connect');
    return true;
  } catch (error) {
    // ECONNRESET means that the server stopped listening before it accepted the connection.
    const isClosed = error instanceof Error && 'code' in error && closed.includes(String(error.code));
    if (isClosed) return false;
    throw error;
  } finally {
    socket.destroy();
  }
}

const launchers: readonly (readonly [string, string, readonly string[]])[] = [
  ['npm start', 'npm', ['start']],
  ['npm run -s hub -- serve', 'npm', ['run', '-s', 'hub', '--', 'serve']],
  ['the binary', process.execPath, [join(root, 'bin', 'template-hub.js'), 'serve']],
];

const shutdownTimedOut = /Shutdown timed out/;

describe('SIGTERM', () => {
  it.each(launchers)('stops the server gracefully when sent to %s', async (_name, command, args) => {
    const started = start(command, args);
    const url = await started.waitFor(listening);
    const server = findServer(started);
    expect(server.args).toEqual(expect.arrayContaining(flags));
    const { whole } = await subscribe(url);
    started.child.kill('SIGTERM');
    while (await isListening(url)) await delay(5);
    expect(await whole).toBe('disconnected');
    await started.ended;
    await waitUntilGone(server.pid);
    expect(started.written()).not.toMatch(shutdownTimedOut);
  });

  it('shuts down the demo gracefully while a copy is in progress', async () => {
    const args = ['demo', '--port', '0', '--data-dir', join(temp.folder, 'demo')];
    const started = start(process.execPath, [join(root, 'bin', 'template-hub.js'), ...args]);
    await started.waitFor(/^✓ /m);
    started.child.kill('SIGTERM');
    expect(await started.ended).toEqual([0, null]);
    expect(await countInterruptedCopies(join(temp.folder, 'demo'))).toBeGreaterThan(0);
  });
});

async function waitUntilGone(pid: number): Promise<void> {
  while (readParent(String(pid)) !== undefined) await delay(20);
}

/** Starts a request whose body never arrives, which delays shutdown by several seconds. */
async function startRequest(url: string) {
  const hanging = connect(Number(new URL(url).port), '127.0.0.1');
  await once(hanging, 'connect');
  hanging.write('POST /graphql HTTP/1.1\r\nhost: localhost\r\ncontent-type: application/json\r\n');
  hanging.write('expect: 100-continue\r\ncontent-length: 100\r\n\r\n');
  await once(hanging, 'data');
  return hanging;
}

describe('signal handling', () => {
  it.each([
    ['SIGTERM', 'SIGTERM', 143],
    ['SIGTERM', 'SIGINT', 130],
    ['SIGINT', 'SIGHUP', 129],
  ] as const)('the server exits immediately if %s is followed by %s', async (first, second, code) => {
    const started = start(process.execPath, [...flags, join(root, 'src/cli/main.ts'), 'serve']);
    const url = await started.waitFor(listening);
    const hanging = await startRequest(url);
    started.child.kill(first);
    await started.waitFor(/Template Hub is shutting down/);
    // The port closes while the request is still open. A graceful shutdown would exit with 0.
    while (await isListening(url)) await delay(5);
    started.child.kill(second);
    expect(await started.ended).toEqual([code, null]);
    expect(started.written()).not.toMatch(shutdownTimedOut);
    hanging.destroy();
  });

  it('a Ctrl-C that npm forwards a second time does not abort the shutdown', async () => {
    // The server repeats the signal itself, because this process may be too slow to do so within a second.
    const repeat = `process.once('SIGINT', () => { console.log('repeated'); process.kill(process.pid, 'SIGINT'); })`;
    const preload = `--import=data:text/javascript,${encodeURIComponent(repeat)}`;
    const started = start(process.execPath, [...flags, preload, join(root, 'src/cli/main.ts'), 'serve']);
    const hanging = await startRequest(await started.waitFor(listening));
    started.child.kill('SIGINT');
    expect(await started.ended).toEqual([0, null]);
    expect(started.written()).toContain('repeated');
    hanging.destroy();
  });

  it('killing the launcher process with SIGKILL also stops the server', async () => {
    const started = start(process.execPath, [join(root, 'bin', 'template-hub.js'), 'serve']);
    const url = await started.waitFor(listening);
    expect(findServer(started).pid).toBe(started.child.pid);
    started.child.kill('SIGKILL');
    await started.ended;
    expect(await isListening(url)).toBe(false);
  });

  it('SIGUSR1 does not open the Node.js inspector', async () => {
    const started = start(process.execPath, [join(root, 'bin', 'template-hub.js'), 'serve']);
    const url = await started.waitFor(listening);
    for (const pid of [started.child.pid ?? 0, findServer(started).pid]) kill(pid, 'SIGUSR1');
    await delay(500);
    expect(await isListening('http://127.0.0.1:9229')).toBe(false);
    expect(started.written()).not.toContain('Debugger');
    expect((await fetch(`${url}/health`)).status).toBe(200);
  });

  it('SIGHUP reloads the clusters file and the certificates', async () => {
    const entry = { id: 'lab', name: 'Lab', host: '127.0.0.1:1', user: 'root@pam', password: 'first-5ecret' };
    const write = (content: unknown) =>
      writeFileSync(join(temp.folder, 'clusters.json'), JSON.stringify(content));
    const renewAuthority = async () => writeFileSync(join(temp.folder, 'ca.pem'), await createPem());
    await renewAuthority();
    write([{ ...entry, ca_file: 'ca.pem' }]);
    const program = join(root, 'src/cli/main.ts');
    const started = start(process.execPath, [program, 'serve'], { OFFLINE: 'false', SCAN_INTERVAL: '0' });
    const url = await started.waitFor(listening);
    const hangUp = async (pattern: RegExp) => {
      started.child.kill('SIGHUP');
      return started.waitFor(pattern);
    };
    await renewAuthority();
    const second = { ...entry, id: 'second', host: '127.0.0.1:2', ca_file: 'ca.pem' };
    write([{ ...entry, password: 'second-5ecret', ca_file: 'ca.pem' }, second]);
    await hangUp(/"changes":2/);
    expect(started.written()).toContain('"change":"cluster lab: changed credential, certificate"');
    expect(started.written()).toContain('"change":"cluster second was added"');
    expect(await queryClusters(url)).toEqual(['lab', 'second']);
    write([{ ...entry, ca_file: 'missing.pem' }]);
    await hangUp(/Failed to reload the configuration/);
    const readHealth = async () => (await fetch(`${url}/health`)).json();
    await expect.poll(readHealth).toHaveProperty('reason');
    write([{ ...entry, replicaton: { paused: true } }]);
    await hangUp(/replicaton.*Failed to reload the configuration/);
    expect(await queryClusters(url)).toEqual(['lab', 'second']);
    write([{ ...entry, password: 'second-5ecret', ca_file: 'ca.pem' }]);
    await hangUp(/"changes":1/);
    await expect.poll(readHealth).not.toHaveProperty('reason');
    expect(started.written()).toContain('cluster second was removed from the configuration');
    expect(started.written()).not.toContain('5ecret');
    started.child.kill('SIGTERM');
    expect(await started.ended).toEqual([0, null]);
  });

  it("the package's reload succeeds only if the server accepts the configuration", async () => {
    const entry = { id: 'lab', host: '127.0.0.1:1' };
    const write = (content: unknown) =>
      writeFileSync(join(temp.folder, 'clusters.json'), JSON.stringify(content));
    write([entry]);
    const shared = {
      RUNTIME_DIRECTORY: temp.folder,
      SERVICE_ENVIRONMENT_FILE: join(temp.folder, 'environment'),
    };
    // Like a systemd credential, this token is known only to the server.
    const own = { OFFLINE: 'false', SCAN_INTERVAL: '0', PVE_TOKEN_LAB: 'root@pam!hub=secret' };
    const started = start(process.execPath, [join(root, 'src/cli/main.ts'), 'serve'], { ...shared, ...own });
    const script = [join(root, 'scripts/package/debian/reload'), String(started.child.pid)];
    const reload = async () => (await start('sh', script, shared).ended)[0];
    // The server is still starting.
    expect(await reload()).toBe(0);
    const url = await started.waitFor(listening);
    for (const rejected of [[], 'text', [entry, { id: 'tokenless', host: '127.0.0.1:2' }]]) {
      write(rejected);
      expect(await reload()).toBe(1);
      expect(await (await fetch(`${url}/health`)).json()).toHaveProperty('reason');
      expect(await queryClusters(url)).toEqual(['lab']);
      write([entry]);
      expect(await reload()).toBe(0);
    }
    // `config check` rejects a family that cannot be built, but the server loads it.
    const image = { image: 'debian-13', cluster: 'lab', mirror: 'http://127.0.0.1:3' };
    const source = { ...image, cloudConfig: { runcmd: ['reboot'] } };
    write({ clusters: [entry], families: [{ name: 'debian', source }] });
    const check = start(process.execPath, [join(root, 'src/cli/main.ts'), 'config', 'check'], own);
    expect(await check.ended).toEqual([1, null]);
    expect(await reload()).toBe(0);
    started.child.kill('SIGKILL');
    await started.ended;
    expect(await reload()).toBe(1);
  });

  it('SIGHUP invalidates responses that were cached under the old configuration', async () => {
    const entry = { user: 'root@pam', password: 'secret' };
    const clusters = ['lab', 'other'].map((id, at) => ({ ...entry, id, host: `127.0.0.1:${at + 1}` }));
    const links = [{ from: 'lab', to: 'other', token: 'root@pam!links=secret' }];
    const write = (content: unknown) =>
      writeFileSync(join(temp.folder, 'clusters.json'), JSON.stringify(content));
    write({ clusters, links });
    const program = join(root, 'src/cli/main.ts');
    const started = start(process.execPath, [program, 'serve'], { OFFLINE: 'false', SCAN_INTERVAL: '0' });
    const url = await started.waitFor(listening);
    const queryLinks = () => request(url, '{ links { toClusterId } }');
    for (let time = 1; time <= 3; time += 1) expect(await queryLinks()).toContain('other');
    write({ clusters });
    started.child.kill('SIGHUP');
    await started.waitFor(/"changes":1/);
    expect(await queryLinks()).toBe('{"data":{"links":[]}}');
  });
});

it.each([
  ['edited', JSON.stringify([{ id: 'lab', host: '127.0.0.1:1' }])],
  ['invalid', '[{'],
])('the server loads a renewed TLS certificate, but not its %s clusters file', async (_state, text) => {
  const files = {
    TLS_CERT_FILE: join(temp.folder, 'cert.pem'),
    TLS_KEY_FILE: join(temp.folder, 'key.pem'),
  };
  const renew = async () => {
    const { cert, key } = await createKeyPair();
    writeFileSync(files.TLS_CERT_FILE, cert);
    writeFileSync(files.TLS_KEY_FILE, key);
    return new X509Certificate(cert).fingerprint256;
  };
  const first = await renew();
  const started = start(process.execPath, [join(root, 'src/cli/main.ts'), 'serve'], files);
  const url = await started.waitFor(listening);
  expect(await fetchFingerprint(url)).toBe(first);
  writeFileSync(join(temp.folder, 'clusters.json'), text);
  const second = await renew();
  await started.waitFor(/"change":"server TLS certificate"/);
  expect(await fetchFingerprint(url)).toBe(second);
  started.child.kill('SIGTERM');
  expect(await started.ended).toEqual([0, null]);
  expect(started.written()).not.toContain('cluster lab was added');
});

async function queryClusters(url: string): Promise<unknown> {
  const text = await request(url, '{ clusters { clusterId } }');
  return [...text.matchAll(/"clusterId":"(\w+)"/g)].map(([, id]) => id);
}

async function request(url: string, query: string): Promise<string> {
  const response = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ query }),
  });
  return response.text();
}
