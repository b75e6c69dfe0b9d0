import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { startSimulator } from '../../../src/simulator/simulator.ts';
import { readWorld } from '../../../src/simulator/world/schema.ts';
import { buildConfinedCommand, ServerProcess } from './server-process.ts';

function createServer(environment: Record<string, string>, connection = {}): ServerProcess {
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-server-'));
  // The server also starts if its cluster refuses connections.
  const cluster = {
    id: 'lab',
    host: '127.0.0.1:1',
    token: 'hub@pve!hub=00000000-0000-4000-8000-000000000001',
    ...connection,
  };
  writeFileSync(join(folder, 'clusters.json'), JSON.stringify({ clusters: [cluster] }));
  const server = new ServerProcess(folder, buildConfinedCommand({ first: 700, last: 719 }), environment);
  onTestFinished(async () => {
    await server.stop('SIGKILL');
    rmSync(folder, { recursive: true, force: true });
  });
  return server;
}

test('reports the exit code and the last words of a server that crashes during a request', async () => {
  const crash = `
    import { subscribe } from 'node:diagnostics_channel';
    subscribe('http.server.request.start', () => {
      console.error('last words');
      process.exit(7);
    });`;
  const server = createServer({ NODE_OPTIONS: `--import data:text/javascript,${encodeURIComponent(crash)}` });
  await server.start();
  await expect(server.query('{ result: __typename }', z.string())).rejects.toThrow(/code 7[^]*last words/);
});

test('reports why a server does not start', async () => {
  await expect(createServer({ LOG_LEVEL: 'loud' }).start()).rejects.toThrow(/code \d[^]*LOG_LEVEL/);
});

test('repeats a query once, but no mutation, and names the cause of a failure', async () => {
  const reset = `
    import { subscribe } from 'node:diagnostics_channel';
    let requests = 0;
    subscribe('http.server.request.start', ({ socket }) => {
      if (requests++ % 2 === 0) socket.resetAndDestroy();
    });`;
  const server = createServer({ NODE_OPTIONS: `--import data:text/javascript,${encodeURIComponent(reset)}` });
  await server.start();
  expect(await server.query('{ result: __typename }', z.string())).toBe('Query');
  await expect(server.query('mutation { result: __typename }', z.string())).rejects.toThrow(/ECONNRESET/);
});

test('cannot act on a guest outside its range, even as root and with a policy that selects it', async () => {
  const world = await readWorld(join(import.meta.dirname, 'world.yaml'));
  const { simulator, addresses, close } = await startSimulator({ world, host: '127.0.0.1', port: 0 });
  onTestFinished(close);
  const listGuests = () => simulator.snapshot().clusters[0]?.guests;
  const before = listGuests();
  const server = createServer(
    {},
    {
      host: new URL(addresses[0]?.url ?? '').host,
      fingerprint: addresses[0]?.fingerprint,
      token: 'root@pam!test=00000000-0000-4000-8000-000000000001',
    },
  );
  await server.start();
  const { stdout, stderr } = await server.runCommand('template-hub replicate run');
  expect(listGuests()).toEqual(before);
  expect(stdout + stderr).toContain('700-719');
});
