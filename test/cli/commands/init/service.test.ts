import { once } from 'node:events';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { parseEnv } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { z } from 'zod';
import type { InitOptions, SetupContext } from '../../../../src/cli/commands/init/prompts.ts';
import { findService, startService } from '../../../../src/cli/commands/init/service.ts';
import { appendCluster, writeFingerprint } from '../../../../src/config/file-editor.ts';
import { createKeyPair } from '../../../support/certificates.ts';
import { createTempFolder } from '../../support.ts';

const readMode = (file: string) => statSync(file).mode & 0o777;

/** Creates an installation whose server listens on loopback and is ready from the second request on. */
async function install({ tls = false, isEverReady = true, failing = '' } = {}) {
  const temporary = createTempFolder();
  const { folder } = temporary;
  const [clustersFile, environmentFile] = [join(folder, 'clusters.yaml'), join(folder, 'environment')];
  let requests = 0;
  const respond: RequestListener = (_request, response) =>
    void response.writeHead(isEverReady && requests++ > 0 ? 200 : 503).end();
  const pair = tls ? await createKeyPair() : undefined;
  const server = pair ? createTlsServer(pair, respond) : createServer(respond);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    temporary.remove();
  });
  const { port } = z.object({ port: z.number() }).parse(server.address());
  const pem = join(folder, 'server.pem');
  if (pair) writeFileSync(pem, `${pair.cert}\n${pair.key}`);
  const tlsLines = pair ? `TLS_CERT_FILE=${pem}\nTLS_KEY_FILE=${pem}\n` : '';
  writeFileSync(environmentFile, `# Mine\nHOST=127.0.0.1\nPORT=${port}\n${tlsLines}`);
  appendCluster(clustersFile, { id: 'lab', host: '127.0.0.1' });

  const stdout = new PassThrough({ encoding: 'utf8' });
  let now = 0;
  const createContext = (options: InitOptions = {}): SetupContext => ({
    environment: { SERVICE_ENVIRONMENT_FILE: environmentFile },
    folder,
    stdout,
    stderr: stdout,
    clock: { now: () => now, sleep: async () => void (now += 20_000) },
    random: Math.random,
    signal: new AbortController().signal,
    options,
    isInteractive: false,
  });
  const commands: string[] = [];
  const systemctl = async (command: string) => {
    commands.push(command);
    if (command === failing) throw new Error('failed');
  };
  const service = { clustersFile, environmentFile, systemctl };
  return {
    service,
    port,
    commands,
    createContext,
    start: (options?: InitOptions) => startService(createContext(options), service),
    readOutput: () => String(stdout.read()),
    readVariables: () => parseEnv(readFileSync(environmentFile, 'utf8')),
  };
}

test('starts the service, waits until it is ready and keeps it local, but with a token', async () => {
  const hub = await install();
  await hub.start();
  expect(hub.commands).toEqual(['enable', 'restart', 'is-active']);
  expect(hub.readOutput()).toContain(`http://127.0.0.1:${hub.port}`);
  expect(hub.readVariables()).toEqual({
    HOST: '127.0.0.1',
    PORT: String(hub.port),
    API_TOKEN: expect.stringMatching(/^\w{64}$/),
  });
});

test('--network saves a token and shows it once, and a second run keeps it', async () => {
  const hub = await install();
  await hub.start({ network: true });
  const saved = hub.readVariables();
  const { API_TOKEN: token = 'missing' } = saved;
  expect(saved).toEqual({ HOST: '0.0.0.0', PORT: String(hub.port), API_TOKEN: token });
  const output = hub.readOutput();
  expect(output.split(token)).toHaveLength(2);
  expect(output).toContain('unencrypted');
  expect(output).toContain('Authorization: Bearer');
  await hub.start({ network: true });
  expect(hub.readVariables()).toEqual(saved);
  expect(hub.readOutput()).not.toContain(token);
});

test('uses HTTPS if the service has a certificate', async () => {
  const hub = await install({ tls: true });
  await hub.start({ network: true });
  const output = hub.readOutput();
  expect(output).toContain('https://');
  expect(output).not.toContain('unencrypted');
});

test('the group of the service can read both files, also after an edit with a strict umask', async () => {
  const hub = await install();
  const { clustersFile, environmentFile } = hub.service;
  const umask = process.umask(0o077);
  onTestFinished(() => void process.umask(umask));
  await hub.start({ network: true });
  expect(writeFingerprint(clustersFile, 'lab', ['AB'.repeat(32)])).toBe(true);
  expect([clustersFile, environmentFile].map(readMode)).toEqual([0o640, 0o640]);
});

test.each([{ failing: 'restart' }, { failing: 'is-active' }, { isEverReady: false }])(
  'keeps the configuration and shows the token if the start fails (%j)',
  async (failure) => {
    const hub = await install(failure);
    await expect(hub.start({ network: true })).rejects.toMatchObject({ code: 'SERVICE_FAILED' });
    expect(hub.readOutput()).toContain(hub.readVariables()['API_TOKEN'] ?? 'missing');
  },
);

test('without systemd, prints the command that starts the server as its user', async () => {
  const hub = await install();
  await startService(hub.createContext(), { ...hub.service, systemctl: undefined });
  expect(hub.readOutput()).toContain('runuser -u template-hub');
});

test('findService requires root, but only for the file that the service reads', async () => {
  const { service, createContext } = await install();
  const usage = expect.objectContaining({ code: 'USAGE' });
  const getuid = vi.spyOn(process, 'getuid').mockReturnValue(1000);
  onTestFinished(() => getuid.mockRestore());
  expect(() => findService(createContext(), service.clustersFile)).toThrow(usage);
  expect(findService(createContext(), '/elsewhere.yaml')).toBeUndefined();
  expect(() => findService(createContext({ network: true }), '/elsewhere.yaml')).toThrow(usage);
  getuid.mockReturnValue(0);
  expect(findService(createContext(), service.clustersFile)?.environmentFile).toBe(service.environmentFile);
  expect(findService({ ...createContext(), environment: {} }, service.clustersFile)).toBeUndefined();
});

test.each([
  ['\r', '127.0.0.1'],
  ['\u001B[B\r', '0.0.0.0'],
])('the answer %j to the network question makes the service listen on %s', async (keys, host) => {
  const hub = await install();
  const stdin = new PassThrough();
  const started = startService({ ...hub.createContext(), stdin, isInteractive: true }, hub.service);
  await expect.poll(hub.readOutput).toContain('from the network?');
  stdin.write(keys);
  await started;
  const { HOST, API_TOKEN } = hub.readVariables();
  expect([HOST, API_TOKEN !== undefined]).toEqual([host, true]);
});
