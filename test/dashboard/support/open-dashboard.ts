import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { inject } from 'vitest';
import { createTemplateHub, type TemplateHub, type TemplateHubOptions } from '../../../src/app/main.ts';
import { createScaledClock } from '../../../src/cli/commands/demo/scaled-clock.ts';
import { simulatedClusterConfigs } from '../../../src/cli/commands/demo/simulated-config.ts';
import { defaultLimits, type Config } from '../../../src/config/config.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { startSimulator, type StartedSimulator } from '../../../src/simulator/simulator.ts';
import { findWorld, readWorld, type World } from '../../../src/simulator/world/schema.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { openBrowser } from '../../browser/open-browser.ts';
import { mixedWorldFile } from '../../support/mixed-world.ts';
import { reusePrisma } from '../../support/reused-prisma.ts';

/** A Template Hub server with simulated clusters and a browser. */
export interface Dashboard {
  readonly url: string;
  readonly simulator: StartedSimulator['simulator'];
  hub(): TemplateHub;
  /** Sets the speed multiplier of the simulator clock. */
  speedUp(speed: number): void;
  /** Opens a page in a new browser context. */
  open(path: string, options?: BrowserContextOptions): Promise<Page>;
  /** Restarts the server with the same port and database. `pause` runs while the server is down. */
  restart(pause?: () => Promise<void>): Promise<void>;
  /** External requests, CSP violations and uncaught errors from all opened pages. */
  readonly violations: string[];
  close(): Promise<void>;
}

export interface DashboardOptions extends Pick<TemplateHubOptions, 'identifyLocalUser'> {
  /** A simulator world or its name. Defaults to `mixedWorldFile`. */
  readonly world?: World | string;
  readonly speed?: number;
  readonly config?: Partial<Config>;
}

/** Starts the simulator, server and browser. By default, replication starts immediately. */
export async function openDashboard(options: DashboardOptions = {}): Promise<Dashboard> {
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-dashboard-'));
  const { world: worldOrName = await readWorld(mixedWorldFile) } = options;
  const world = typeof worldOrName === 'string' ? await readWorld(findWorld(worldOrName)) : worldOrName;
  const clock = createScaledClock(systemClock, options.speed ?? 50);
  const running = await startSimulator({ world, host: '127.0.0.1', port: 0, clock });
  const config: Config = {
    host: '127.0.0.1',
    port: 0,
    databaseUrl: `file:${join(folder, 'hub.db')}`,
    clusters: simulatedClusterConfigs(world, running.addresses),
    offline: false,
    replicateAtStart: true,
    auditRetention: 0,
    historyRetention: 0,
    scanInterval: 5000,
    replicationInterval: 0,
    log: { level: 'silent', format: 'json' },
    dashboard: true,
    graphiql: true,
    introspection: true,
    webhookAllowedHosts: [],
    trustProxy: [],
    ...defaultLimits,
    warnings: [],
    ...options.config,
  };
  const start = async (port: number) => {
    const hub = await createTemplateHub({
      config: { ...config, port },
      logger: createSilentLogger(),
      createPrisma: reusePrisma,
      identifyLocalUser: options.identifyLocalUser,
    });
    return { hub, url: (await hub.start()).url };
  };
  let { hub, url } = await start(config.port);
  const browser = await openBrowser();
  const origin = config.publicUrl?.slice(0, -1) ?? url;
  const violations: string[] = [];
  return {
    url,
    simulator: running.simulator,
    hub: () => hub,
    speedUp: (speed) => clock.setSpeed(speed),
    violations,
    open: (path, context) => openPage(browser, { url: `${origin}${path}`, origin, violations, context }),
    restart: async (pause) => {
      await hub.stop();
      try {
        await pause?.();
      } finally {
        ({ hub, url } = await start(Number(new URL(url).port)));
      }
    },
    close: async () => {
      await browser.close();
      await hub.stop();
      await running.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

interface OpenOptions {
  readonly url: string;
  readonly origin: string;
  readonly violations: string[];
  readonly context?: BrowserContextOptions;
}

async function openPage(browser: Browser, { url, origin, violations, context }: OpenOptions): Promise<Page> {
  const profile = await browser.newContext(context);
  profile.setDefaultTimeout(inject('waitLimitMs'));
  const page = await profile.newPage();
  page.on('request', (request) => {
    if (!request.url().startsWith(`${origin}/`)) violations.push(`request to ${request.url()}`);
  });
  page.on('pageerror', (error) => violations.push(`error ${error.stack ?? error.message}`));
  page.on('console', (message) => {
    if (/security policy|trusted/i.test(message.text())) violations.push(`policy ${message.text()}`);
  });
  await page.goto(url);
  return page;
}
