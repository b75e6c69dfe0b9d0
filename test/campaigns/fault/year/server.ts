/** The real server at a simulated site, its webhook receiver, and the passing of time. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { z } from 'zod';
import { createTemplateHub, type TemplateHub } from '../../../../src/app/main.ts';
import { loadConfig } from '../../../../src/config/loader.ts';
import { familySchema } from '../../../../src/features/families/index.ts';
import { linkRulesSchema } from '../../../../src/features/links/index.ts';
import { replicationPolicySchema } from '../../../../src/features/placements/index.ts';
import type { Random } from '../../../../src/lib/clock.ts';
import { createLogger } from '../../../../src/telemetry/logger.ts';
import { readMessages } from '../../../support/oracle/noise.ts';
import { reusePrisma } from '../../../support/reused-prisma.ts';
import type { Log, Site } from '../shapes/site.ts';
import { slowPolls } from '../support/slow-polls.ts';

export const hourMs = 3_600_000;
export const dayMs = 24 * hourMs;
/** With hourly scans, the watch polls every three minutes. The sweep covers power cuts during a copy. */
export const environment = { WEBHOOK_ALLOWED_HOSTS: '127.0.0.1', SCAN_INTERVAL: '1h' };

export type Server = Awaited<ReturnType<typeof startServer>>;
export type Receiver = Awaited<ReturnType<typeof startReceiver>>;

/** Starts a server with the settings that the setup saved. `log` receives its errors. */
export async function startServer(site: Site, random: Random, log: Log) {
  const { clock, context, drive } = site;
  const output = new Writable({
    write: (line, _encoding, done) => {
      log(`server: ${String(line).trim()}`);
      done();
    },
  });
  const logger = createLogger({ level: 'error', format: 'json', output });
  const boot = async () => {
    const schemas = {
      replication: replicationPolicySchema,
      family: familySchema,
      linkRules: linkRulesSchema,
    };
    const config = { ...loadConfig({ environment, folder: context.folder, ...schemas }), port: 0 };
    const started = await createTemplateHub({
      ...context,
      config,
      logger,
      random,
      createPrisma: reusePrisma,
      ...slowPolls,
    });
    await started.store.prisma.$queryRawUnsafe('PRAGMA synchronous = OFF');
    await started.start();
    return started;
  };
  let hub = await boot();
  const settle = async () => {
    const latest = clock.now() + 6 * hourMs;
    for (let idle = 0; idle < 2;) {
      if (clock.now() > latest) throw new Error('The server has been busy for six simulated hours');
      await drive(clock.sleep(8000));
      idle = (await isBusy(hub, clock.now())) ? 0 : idle + 1;
    }
  };
  return {
    /** Lets time pass normally until the server has nothing to do. */
    settle,
    /**
     * Skips each span in turn, and then lets the server do what has become due. Nothing but its own timers prompts
     * it, and it gets fewer chances than in real time.
     */
    wait: async (...spansMs: number[]) => {
      for (const ms of spansMs) {
        if (await isBusy(hub, clock.now())) await settle();
        clock.skip(Math.max(0, ms));
        await settle();
      }
    },
    /** Reads what the receiver was to get from a time on, even if it was down. */
    readMessages: (since: number) => readMessages(hub.store, since),
    restart: async () => {
      await drive(hub.stop());
      hub = await boot();
    },
    stop: () => drive(hub.stop()),
  };
}

/** Only decides when time may be skipped. No verdict depends on it. */
async function isBusy({ store: { prisma } }: TemplateHub, now: number): Promise<boolean> {
  return (
    (await prisma.lease.count({ where: { expiresAt: { gt: new Date(now) } } })) > 0 ||
    (await prisma.replicationRun.count({ where: { status: { not: 'FINISHED' } } })) > 0
  );
}

/** Starts a receiver with the URL of a Gotify server. */
export async function startReceiver(log: Log) {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = z.object({ port: z.int() }).parse(server.address());
  const receiver = {
    url: `http://127.0.0.1:${port}/message?token=AGotifyToken123`,
    isDown: false,
    close: () => server.close().closeAllConnections(),
  };
  server.on('request', (request, response) => {
    void text(request).then((body) => {
      if (!receiver.isDown) log(`message: ${body}`);
      // The site's clock stands still while a connection is open.
      return response.writeHead(receiver.isDown ? 503 : 200, { connection: 'close' }).end();
    });
  });
  return receiver;
}
