/** Calls the functions of `examples/portal` against servers that misbehave. Needs python3. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { join } from 'node:path';
import { promisify } from 'node:util';
// `@peculiar/x509` needs this polyfill, and does not load it itself.
import 'reflect-metadata';
import * as x509 from '@peculiar/x509';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { createNodeCertificate, issueCertificate } from '../../src/simulator/http/certificates.ts';
import { createTempFolder } from '../cli/support.ts';

const callProxmox = 'portal.proxmox("GET", "/version")';
const waitForRun = 'portal.wait_for_run({"id": "1", "outcome": None})';

/** Creates a CA like that of an older cluster, which has no key usage extension. */
async function createOldAuthority() {
  const name = 'CN=Proxmox Virtual Environment';
  const extensions = [new x509.BasicConstraintsExtension(true, undefined, true)];
  const issued = await issueCertificate({ name, days: 1, extensions });
  const temp = createTempFolder();
  onTestFinished(() => temp.remove());
  const file = join(temp.folder, 'ca.pem');
  writeFileSync(file, issued.certificate);
  return { name, file, ...issued };
}

function answer(data: object): RequestListener {
  return (_request, response) => response.end(JSON.stringify({ data }));
}

/** Listens until the test ends, and returns `host:port`. */
async function listen(server: Server, host: string): Promise<string> {
  await once(server.listen(0, host), 'listening');
  onTestFinished(() => server[Symbol.asyncDispose]());
  return `${host}:${z.object({ port: z.int() }).parse(server.address()).port}`;
}

/** Imitates Proxmox and Template Hub. Returns the example's variables for each, and the tokens that they receive. */
async function startServers(listener = answer({}), host = '127.0.0.1') {
  const authority = await createOldAuthority();
  const { certificate: cert, key } = await createNodeCertificate(authority, { name: 'pve1', addresses: [] });
  const tokens: (string | undefined)[] = [];
  const handle: RequestListener = (request, response) => {
    tokens.push(request.headers.authorization);
    request.resume().on('end', () => listener(request, response));
  };
  const proxmox = {
    PVE_URL: `https://${await listen(createTlsServer({ cert, key }, handle), host)}`,
    PVE_TOKEN: 'portal@pve!web=secret',
    PVE_CA_FILE: authority.file,
  };
  const hub = { HUB_URL: `http://${await listen(createServer(handle), host)}`, HUB_TOKEN: 'secret' };
  return { tokens, proxmox, hub };
}

/** Runs a statement. `setup` runs before the example is imported. */
function runPython(statement: string, env: NodeJS.ProcessEnv, setup = '') {
  return promisify(execFile)('python3', ['-B', '-c', `${setup}\nimport portal\n${statement}`], {
    cwd: join(import.meta.dirname, '..', '..', 'examples', 'portal'),
    env: { PATH: process.env['PATH'], ...env },
    timeout: 20_000,
  });
}

/** Gives every version of Python the default of 3.13. */
const strictDefault = `
import ssl
create_context = ssl.create_default_context
def create_strict_context(**options):
    context = create_context(**options)
    context.verify_flags |= ssl.VERIFY_X509_STRICT
    return context
ssl.create_default_context = create_strict_context`;

test("an older cluster's CA is accepted", async () => {
  const { proxmox, tokens } = await startServers();
  await runPython(callProxmox, proxmox, strictDefault);
  expect(tokens).toEqual([`PVEAPIToken=${proxmox.PVE_TOKEN}`]);
});

test('a certificate of another CA is refused, even on 127.0.0.1', async () => {
  const { proxmox, tokens } = await startServers();
  const { file } = await createOldAuthority();
  for (const change of [
    { PVE_CA_FILE: file },
    { PVE_CA_FILE: undefined },
    { PVE_CA_FILE: file, PVE_TOKEN: undefined },
  ])
    await expect(runPython(callProxmox, { ...proxmox, ...change })).rejects.toThrow(
      'CERTIFICATE_VERIFY_FAILED',
    );
  expect(tokens).toEqual([]);
});

test('a certificate for another address is refused', async () => {
  const { proxmox } = await startServers(answer({}), '127.0.0.2');
  await expect(runPython(callProxmox, proxmox)).rejects.toThrow('IP address mismatch');
});

test('neither token follows a redirect', async () => {
  const { proxmox, hub, tokens } = await startServers((request, response) => {
    if (request.url === '/sign-in') answer({ field: null })(request, response);
    else response.writeHead(302, { location: '/sign-in' }).end();
  });
  await runPython(callProxmox, proxmox);
  await runPython('portal.graphql("{ field }")', hub);
  expect(tokens).toEqual([`PVEAPIToken=${proxmox.PVE_TOKEN}`, undefined, 'Bearer secret', undefined]);
});

/** Lets a minute pass in each pause, without waiting. */
const fastClock = `
import time
pauses = []
time.sleep = pauses.append
time.monotonic = lambda: 60 * len(pauses)`;

test.each([
  ['is not found', null, 'LookupError'],
  ['fails', { id: '1', outcome: 'FAILED' }, 'RuntimeError'],
  ['never ends', { id: '1', outcome: null }, 'TimeoutError'],
])('waiting for a run that %s is an error', async (_title, replicationRun, error) => {
  const { hub } = await startServers(answer({ replicationRun }));
  await expect(runPython(waitForRun, hub, fastClock)).rejects.toThrow(error);
});
