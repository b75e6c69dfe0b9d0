import { createBell } from '../../../lib/bell.ts';
import type { RunRow } from '../rows.ts';
import type { RunContext } from './context.ts';

/**
 * Calls `onCancel` once the run's row says that it is to be cancelled, whichever server wrote that. Returns the function
 * that ends the watching.
 */
export function watchCancellation(context: RunContext, run: RunRow, onCancel: () => void): () => void {
  const { engine, cluster } = context;
  if (run.cancelRequestedAt !== null) {
    onCancel();
    return () => undefined;
  }
  const over = new AbortController();
  const bell = createBell(engine.clock);
  const stopListening = engine.events.on('run', (row) => {
    if (row.id === run.id && row.cancelRequestedAt !== null) notice();
  });
  const stopHearing = engine.events.on('elsewhere', (clusterId) => {
    if (clusterId === run.clusterId) bell.ring();
  });
  const signal = AbortSignal.any([context.signal, over.signal]);
  void poll();
  return end;

  /** A store that does not answer is asked again. */
  async function poll(): Promise<void> {
    while (!signal.aborted) {
      try {
        await bell.wait(engine.intervals.pollMs, signal);
        const row = await engine.store.prisma.replicationRun.findUnique({ where: { id: run.id } });
        if (row?.cancelRequestedAt) notice();
      } catch (error) {
        if (!signal.aborted)
          engine.logger.warn({ err: error, runId: run.id }, 'whether the run is cancelled could not be read');
      }
    }
  }

  function notice(): void {
    onCancel();
    cluster.bell.ring();
    end();
  }

  function end(): void {
    stopListening();
    stopHearing();
    over.abort();
  }
}
