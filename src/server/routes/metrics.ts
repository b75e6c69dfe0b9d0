import type { FastifyInstance } from 'fastify';
import type { ServerMetrics } from '../metrics/server-metrics.ts';
import { replyError } from '../response/reply.ts';
import { addReadOnlyRoute } from './methods.ts';

/** Registers the Prometheus endpoint, /metrics. */
export async function metricsRoute(
  app: FastifyInstance,
  { metrics }: { metrics: ServerMetrics },
): Promise<void> {
  addReadOnlyRoute(app, '/metrics', async ({ caller }) => {
    if (caller.clusters !== null)
      return replyError(403, 'Reading metrics requires a token with access to all clusters.');
    const { type, text } = await metrics.render();
    return { status: 200, headers: { 'content-type': type, 'cache-control': 'no-store' }, body: text };
  });
}
