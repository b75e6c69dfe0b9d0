import type { FastifyInstance } from 'fastify';
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from 'prom-client';
import manifest from '../../../package.json' with { type: 'json' };
import { classifyRoute } from '../paths.ts';

/** Prometheus metrics of the HTTP server. */
export interface ServerMetrics {
  /** Adds a hook that records the duration of each request. */
  install(app: FastifyInstance): void;
  /** Counts a response cache lookup. */
  countLookup(outcome: 'hit' | 'miss'): void;
  /** Renders all metrics in the Prometheus text format. */
  render(): Promise<{ readonly type: string; readonly text: string }>;
}

/** Histogram bucket bounds, in seconds. Cache hits fall into the first bucket. */
const buckets = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 60];

/** Registers the server metrics in a shared registry. `refresh` runs before each scrape. */
export function createServerMetrics(registry: Registry, refresh: () => Promise<void>): ServerMetrics {
  const processMetrics = getProcessRegistry();
  const build = new Gauge({
    name: 'template_hub_build_info',
    help: 'Reports the Template Hub and Node.js versions in its labels. The value is always 1.',
    labelNames: ['version', 'node'],
    registers: [registry],
  });
  build.set({ version: manifest.version, node: process.version }, 1);
  const seconds = new Histogram({
    name: 'template_hub_request_duration_seconds',
    help: 'HTTP request duration in seconds, by route class, route and status.',
    labelNames: ['class', 'route', 'status'],
    buckets,
    registers: [registry],
  });
  const lookups = new Counter({
    name: 'template_hub_response_cache_lookups_total',
    help: 'Number of cacheable GraphQL and REST requests, by outcome (hit or miss).',
    labelNames: ['outcome'],
    registers: [registry],
  });
  for (const outcome of ['hit', 'miss']) lookups.inc({ outcome }, 0);
  return {
    install: (app) => {
      app.addHook('onResponse', (request, reply, done) => {
        const route = request.routeOptions.url;
        seconds
          .labels(classifyRoute(route), route ?? 'unknown', String(reply.raw.statusCode))
          .observe(reply.elapsedTime / 1000);
        done();
      });
    },
    countLookup: (outcome) => lookups.inc({ outcome }),
    render: async () => {
      await refresh();
      return { type: registry.contentType, text: await Registry.merge([processMetrics, registry]).metrics() };
    },
  };
}

let processRegistry: Registry | undefined;

/**
 * Returns the registry of CPU, memory and GC metrics. prom-client's collectors cannot be stopped, so all
 * servers in a process share one set to avoid leaks.
 */
function getProcessRegistry(): Registry {
  if (processRegistry !== undefined) return processRegistry;
  processRegistry = new Registry();
  collectDefaultMetrics({ register: processRegistry });
  // Prometheus reserves the `_total` suffix for counters. These gauges only sum other gauges.
  for (const name of ['handles', 'requests', 'resources'])
    processRegistry.removeSingleMetric(`nodejs_active_${name}_total`);
  return processRegistry;
}
