import type { FastifyInstance } from 'fastify';
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from 'prom-client';
import manifest from '../../../package.json' with { type: 'json' };
import { classifyRoute } from '../paths.ts';

/** Counts what the server does, for Prometheus. */
export interface ServerMetrics {
  /** Counts each request that the application answers. */
  install(app: FastifyInstance): void;
  /** Counts a look for a known answer. */
  countLookup(outcome: 'hit' | 'miss'): void;
  /** All that was counted, in Prometheus' text format. */
  render(): Promise<{ readonly type: string; readonly text: string }>;
}

/** Upper bounds of the histogram's buckets, seconds: known answers are below the first. */
const buckets = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 60];

/** Makes the counters of a server, in a registry that others write into as well; `refresh` is called before it is told. */
export function createServerMetrics(registry: Registry, refresh: () => Promise<void>): ServerMetrics {
  const ofProcess = getProcessRegistry();
  const build = new Gauge({
    name: 'template_hub_build_info',
    help: 'Always 1; tells the version, and the Node it runs on.',
    labelNames: ['version', 'node'],
    registers: [registry],
  });
  build.set({ version: manifest.version, node: process.version }, 1);
  const seconds = new Histogram({
    name: 'template_hub_request_duration_seconds',
    help: 'Answered requests and the time they took, by class of route, route and status.',
    labelNames: ['class', 'route', 'status'],
    buckets,
    registers: [registry],
  });
  // Counted by hand, and told when somebody asks: there is one for each request.
  const outcomes = { hit: 0, miss: 0 };
  const lookups = new Counter({
    name: 'template_hub_answer_lookups_total',
    help: 'Looks for a known answer to a read, by outcome.',
    labelNames: ['outcome'],
    registers: [],
    collect() {
      this.reset();
      for (const [outcome, count] of Object.entries(outcomes)) this.inc({ outcome }, count);
    },
  });
  registry.registerMetric(lookups);
  const children = new Map<string, Histogram.Internal<string>>();
  const find = (route: string | undefined, status: number) => {
    const key = `${route} ${status}`;
    let child = children.get(key);
    if (!child) {
      child = seconds.labels(classifyRoute(route), route ?? 'unknown', String(status));
      children.set(key, child);
    }
    return child;
  };
  return {
    install: (app) => {
      app.addHook('onResponse', (request, reply, done) => {
        find(request.routeOptions.url, reply.raw.statusCode).observe(reply.elapsedTime / 1000);
        done();
      });
    },
    countLookup: (outcome) => {
      outcomes[outcome] += 1;
    },
    render: async () => {
      await refresh();
      return { type: registry.contentType, text: await Registry.merge([ofProcess, registry]).metrics() };
    },
  };
}

let processRegistry: Registry | undefined;

/**
 * What the process takes: processor, memory, pauses. prom-client's watchers of these cannot be ended, so they are begun
 * once: all servers of a process tell the same, and one that was closed leaves nothing behind.
 */
function getProcessRegistry(): Registry {
  if (processRegistry !== undefined) return processRegistry;
  processRegistry = new Registry();
  collectDefaultMetrics({ register: processRegistry });
  return processRegistry;
}
