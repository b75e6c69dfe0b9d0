/** Startup while PostgreSQL is unavailable. */
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { startPostgres, type PostgresServer } from '../../../support/postgres.ts';
import { createTempFolder, runHubInProcess, startHub } from '../../support.ts';

const temp = createTempFolder();
let postgres: PostgresServer;
let resume: () => Promise<void>;
let environment: Record<string, string>;

beforeAll(async () => {
  postgres = await startPostgres();
  const url = new URL(await postgres.createDatabase('hub'));
  url.password = 'hunter2';
  environment = { DATABASE_URL: url.href, OFFLINE: 'true', PORT: '0', LOG_FORMAT: 'json' };
  resume = await postgres.pause();
});

afterAll(async () => {
  await postgres.stop();
  temp.remove();
});

async function read(port: string | undefined, path: string) {
  const response = await fetch(`http://127.0.0.1:${port}${path}`);
  return { status: response.status, text: (await response.text()).trim() };
}

/** Captures the port and the reason from the log entry of a waiting server. */
const waitingPattern = /"port":(\d+).*"msg":"(.*) Waiting for the database\."/;

describe('template-hub serve', () => {
  it('becomes ready only after PostgreSQL is available', async () => {
    const server = startHub(['serve'], { folder: temp.folder, environment });
    const [, port, reason] = await server.waitFor(waitingPattern);
    expect(reason).toMatch(
      /^The database hub at 127\.0\.0\.1:\d+ cannot be opened: PostgreSQL is unreachable/,
    );
    expect(await read(port, '/livez')).toEqual({ status: 200, text: '{"status":"ok"}' });
    expect(await read(port, '/readyz')).toEqual({
      status: 503,
      text: '{"status":"unavailable","reason":"The database is not available yet."}',
    });
    expect(await read(port, '/api/templates')).toMatchObject({ status: 503 });
    await resume();
    await server.waitFor(/Template Hub is listening/);
    expect(await read(port, '/readyz')).toEqual({ status: 200, text: '{"status":"ok"}' });
    expect(await read(port, '/api/templates')).toMatchObject({ status: 200 });
    server.kill();
    const { code, stdout, stderr } = await server.ended;
    expect(code).toBe(0);
    expect(stdout.match(/Waiting for the database/g)).toHaveLength(1);
    expect(stdout + stderr).not.toMatch(/hunter2|node_modules/);
    resume = await postgres.pause();
  });

  it.each([
    ['rejects connections', false],
    ['does not respond', true],
  ])('exits promptly on SIGTERM while PostgreSQL %s', async (_name, isSilent) => {
    const silent = createServer();
    const serverEnvironment = isSilent ? { ...environment, DATABASE_URL: await listen(silent) } : environment;
    const server = startHub(['serve'], { folder: temp.folder, environment: serverEnvironment });
    if (isSilent) await once(silent, 'connection');
    else await server.waitFor(waitingPattern);
    const signalledAt = performance.now();
    server.kill();
    expect(await server.ended).toMatchObject({ code: 0, stderr: '' });
    // This bound is below the connection timeout but allows for a busy host.
    expect(performance.now() - signalledAt).toBeLessThan(5000);
    silent.close();
  });
});

async function listen(server: Server): Promise<string> {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = z.object({ port: z.number() }).parse(server.address());
  return `postgresql://hub@127.0.0.1:${port}/hub`;
}

it.each(['stats', 'token list', 'migrate'])(
  '`template-hub %s` prints an actionable error if PostgreSQL is unreachable',
  async (command) => {
    const { code, stdout, stderr } = await runHubInProcess(command.split(' '), {
      folder: temp.folder,
      environment,
    });
    expect({ code, stdout }).toEqual({ code: 1, stdout: '' });
    expect(stderr).toMatch(
      /^The database hub at 127\.0\.0\.1:\d+ cannot be opened: PostgreSQL is unreachable .*\nStart PostgreSQL or check DATABASE_URL\.\n$/,
    );
  },
);
