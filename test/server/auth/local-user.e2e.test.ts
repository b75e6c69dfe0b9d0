/** Tests the default settings against the real table of sockets. */
import { execFileSync, spawn } from 'node:child_process';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createTemplateHub } from '../../../src/app/main.ts';
import type { Config } from '../../../src/config/config.ts';
import { Secret } from '../../../src/config/secret.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { createTempFolder } from '../../cli/support.ts';
import { createKeyPair } from '../../support/certificates.ts';
import { createTestConfig } from '../../support/config.ts';

const otherUid = 54_321;
const createToken =
  'mutation { createToken(input: { name: "x", role: ADMIN, expiresAt: "2999-01-01T00:00:00Z" }) { token } }';

async function start(settings: Partial<Config> = {}) {
  const { folder, remove } = createTempFolder();
  onTestFinished(remove);
  const databaseUrl = `file:${join(folder, 'hub.db')}`;
  const config = createTestConfig({ databaseUrl, clusters: [], offline: true, ...settings });
  const hub = await createTemplateHub({ config, logger: createSilentLogger() });
  onTestFinished(() => hub.stop());
  return { hub, port: Number(new URL((await hub.start()).url).port) };
}

function toRequest(query: string, connection: string): string {
  const body = JSON.stringify({ query });
  return `POST /graphql HTTP/1.1\r\nhost: localhost\r\nconnection: ${connection}\r\ncontent-type: application/json\r\ncontent-length: ${body.length}\r\n\r\n${body}`;
}

interface Client {
  readonly host: string;
  readonly port: number;
  readonly isSecure?: boolean;
  /** Defaults to the user of this process. */
  readonly uid?: number;
}

/** Returns the arguments for a Node process that connects as `client`, and then runs `action` with its `socket`. */
function toArguments({ host, port, isSecure, uid }: Client, action: string): string[] {
  const options = JSON.stringify({ host, port, rejectUnauthorized: false });
  const script = `const { connect } = require('${isSecure ? 'node:tls' : 'node:net'}');
    ${uid === undefined ? '' : `process.setuid(${uid});`}
    const socket = connect(${options}, () => { ${action} });`;
  return ['--eval', script];
}

/** Sends two queries over one connection, and returns the statuses and roles in the responses. */
async function askTwice(client: Client): Promise<string[]> {
  const [first, second] = ['keep-alive', 'close'].map((connection) =>
    JSON.stringify(toRequest('{ viewer { role } }', connection)),
  );
  const action = `socket.write(${first}); socket.once('data', () => socket.write(${second})).on('error', () => {}).pipe(process.stdout);`;
  const output = await text(spawn(process.execPath, toArguments(client, action)).stdout);
  return output.match(/(?<=HTTP\/1\.1 )\d+|(?<="role":")\w+/g) ?? [];
}

const transports = [
  { name: 'IPv4', listen: '127.0.0.1', host: '127.0.0.1', isSecure: false },
  { name: 'an IPv4-mapped address', listen: '127.0.0.1', host: '::ffff:127.0.0.1', isSecure: false },
  { name: 'IPv6', listen: '::1', host: '::1', isSecure: false },
  { name: 'TLS', listen: '127.0.0.1', host: '127.0.0.1', isSecure: true },
];

describe.each(transports)('without a token, over $name', ({ listen, host, isSecure }) => {
  async function startServer(): Promise<Client> {
    const { cert, key } = await createKeyPair();
    const certificate = isSecure ? { cert, key: new Secret(key), files: [] } : undefined;
    return { host, isSecure, port: (await start({ host: listen, certificate })).port };
  }

  it("the server's own user is an administrator", async () => {
    expect(await askTwice(await startServer())).toEqual(['200', 'ADMIN', '200', 'ADMIN']);
  });

  // Only root can become another user.
  it.runIf(process.getuid?.() === 0)('another user is refused', async () => {
    expect(await askTwice({ ...(await startServer()), uid: otherUid })).toEqual(['401']);
  });
});

it("a caller that hangs up at once is refused, although its closed socket is listed as root's", async () => {
  const { hub, port } = await start();
  const request = JSON.stringify(toRequest(createToken, 'close'));
  const client = { host: '127.0.0.1', port };
  // The server shares this thread, so it reads each request only after the client has exited.
  for (const hangUp of ['destroy', 'resetAndDestroy'])
    execFileSync(
      process.execPath,
      toArguments(client, `socket.write(${request}, () => socket.${hangUp}());`),
    );
  // An accepted request would have created a token, which turns authentication on.
  expect(await askTwice(client)).toEqual(['200', 'ADMIN', '200', 'ADMIN']);
  expect(await hub.store.prisma.apiToken.count()).toBe(0);
  expect(await hub.store.prisma.auditEvent.count({ where: { action: 'createToken' } })).toBe(0);
});
