import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { createTemplateHub, type TemplateHub } from '../../../src/app/main.ts';
import { createScaledClock } from '../../../src/cli/commands/demo/scaled-clock.ts';
import { simulatedClusterConfigs } from '../../../src/cli/commands/demo/simulated-config.ts';
import { defaultLimits, type Config } from '../../../src/config/config.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { startSimulator, type StartedSimulator } from '../../../src/simulator/simulator.ts';
import { findWorld, readWorld, type World } from '../../../src/simulator/world/schema.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { openBrowser } from '../../browser/open-browser.ts';

/** A whole Template Hub on simulated clusters, and a browser that looks at it. */
export interface Dashboard {
  readonly url: string;
  readonly simulator: StartedSimulator['simulator'];
  hub(): TemplateHub;
  /** How many times faster time passes in the simulated clusters from now on. */
  speedUp(speed: number): void;
  /** Opens a page in a tab of its own browser profile. */
  open(path: string, options?: BrowserContextOptions): Promise<Page>;
  /** Ends the server and starts it again at the same address, on the same database. */
  restart(pause?: () => Promise<void>): Promise<void>;
  /** What pages did that they must not do: requests to others, breaches of their policy, errors. */
  readonly violations: string[];
  close(): Promise<void>;
}

export interface DashboardOptions {
  /** A world of the simulator, or its name. Default: demo. */
  readonly world?: World | string;
  readonly speed?: number;
  readonly config?: Partial<Config>;
}

/** Starts it; copies begin at once unless `config` says otherwise. */
export async function openDashboard(options: DashboardOptions = {}): Promise<Dashboard> {
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-dashboard-'));
  const { world: told = 'demo' } = options;
  const world = typeof told === 'string' ? await readWorld(findWorld(told)) : told;
  const clock = createScaledClock(systemClock, options.speed ?? 50);
  const running = await startSimulator({ world, host: '127.0.0.1', port: 0, clock });
  const config: Config = {
    host: '127.0.0.1',
    port: 0,
    databaseUrl: `file:${join(folder, 'hub.db')}`,
    clusters: simulatedClusterConfigs(world, running.addresses),
    offline: false,
    replicateAtStart: true,
    auditKeep: 0,
    historyRetention: 0,
    scanInterval: 5000,
    replicationInterval: 0,
    log: { level: 'silent', format: 'json' },
    dashboard: true,
    graphiql: true,
    introspection: true,
    webhookAllow: [],
    trustProxy: [],
    ...defaultLimits,
    warnings: [],
    ...options.config,
  };
  const start = async (port: number) => {
    const hub = await createTemplateHub({ config: { ...config, port }, logger: createSilentLogger() });
    return { hub, url: (await hub.start()).url };
  };
  let { hub, url } = await start(config.port);
  const browser = await openBrowser();
  const violations: string[] = [];
  return {
    url,
    simulator: running.simulator,
    hub: () => hub,
    speedUp: (speed) => clock.setSpeed(speed),
    violations,
    open: (path, context) => openPage(browser, { url: `${url}${path}`, origin: url, violations, context }),
    restart: async (pause) => {
      await hub.stop();
      await pause?.();
      ({ hub, url } = await start(Number(new URL(url).port)));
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
