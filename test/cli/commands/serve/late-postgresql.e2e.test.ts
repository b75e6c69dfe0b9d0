/** A PostgreSQL that is away when a command starts. */
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { startPostgres, type PostgresServer } from '../../../support/postgres.ts';
import { createTempFolder, runHubInProcess, startHub } from '../../support.ts';

const place = createTempFolder();
let postgres: PostgresServer;
let resume: () => Promise<void>;
let environment: Record<string, string>;

beforeAll(async () => {
  postgres = await startPostgres();
  const url = new URL(await postgres.createDatabase('hub'));
  url.password = 'hunter2';
  environment = { DATABASE_URL: url.href, OFFLINE: 'true', PORT: '0', LOG_FORMAT: 'json' };
  resume = await postgres.pause();
}, 90_000);

afterAll(async () => {
  await postgres.stop();
  place.remove();
});

async function read(port: string | undefined, path: string) {
  const response = await fetch(`http://127.0.0.1:${port}${path}`);
  return { status: response.status, text: (await response.text()).trim() };
}

/** What a server says that waits: the sentence, and where it can be asked. */
const waits = /"port":(\d+).*"msg":"(.*) The server waits for it\."/;

const patient = { timeout: 60_000 };

describe('hub serve', patient, () => {
  it('waits for it, tells /readyz and the log, and goes on by itself when it is there', async () => {
    const server = startHub(['serve'], { folder: place.folder, environment });
    const [, port, sentence] = await server.waitFor(waits);
    expect(sentence).toMatch(
      /^The database hub at 127\.0\.0\.1:\d+ cannot be opened: PostgreSQL does not answer/,
    );
    expect(await read(port, '/livez')).toEqual({ status: 200, text: '{"status":"ok"}' });
    expect(await read(port, '/readyz')).toEqual({
      status: 503,
      text: '{"status":"unavailable","reason":"the database does not answer yet"}',
    });
    expect(await read(port, '/api/templates')).toMatchObject({ status: 503 });
    await resume();
    await server.waitFor(/Template Hub listens/);
    expect(await read(port, '/readyz')).toEqual({ status: 200, text: '{"status":"ok"}' });
    expect(await read(port, '/api/templates')).toMatchObject({ status: 200 });
    server.kill();
    const { code, stdout, stderr } = await server.ended;
    expect(code).toBe(0);
    expect(stdout.match(/The server waits for it/g)).toHaveLength(1);
    expect(stdout + stderr).not.toMatch(/hunter2|node_modules/);
    resume = await postgres.pause();
  });

  it.each([
    ['refuses connections', false],
    ['says nothing', true],
  ])('ends at once when it is asked to while PostgreSQL %s', async (_what, isSilent) => {
    const silent = createServer();
    const given = isSilent ? { ...environment, DATABASE_URL: await listen(silent) } : environment;
    const server = startHub(['serve'], { folder: place.folder, environment: given });
    if (isSilent) await once(silent, 'connection');
    else await server.waitFor(waits);
    const asked = performance.now();
    server.kill();
    expect(await server.ended).toMatchObject({ code: 0, stderr: '' });
    // Shorter than any wait for a connection, however busy the machine is.
    expect(performance.now() - asked).toBeLessThan(5000);
    silent.close();
  });
});

async function listen(server: Server): Promise<string> {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = z.object({ port: z.number() }).parse(server.address());
  return `postgresql://hub@127.0.0.1:${port}/hub`;
}

it.each(['stats', 'token list', 'migrate'])('hub %s fails with a sentence', patient, async (command) => {
  const { code, stdout, stderr } = await runHubInProcess(command.split(' '), {
    folder: place.folder,
    environment,
  });
  expect({ code, stdout }).toEqual({ code: 1, stdout: '' });
  expect(stderr).toMatch(
    /^The database hub at 127\.0\.0\.1:\d+ cannot be opened: PostgreSQL does not answer there .*\nStart it, or correct DATABASE_URL\.\n$/,
  );
});
