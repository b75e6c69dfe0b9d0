import type { Engine } from '../engine.ts';
import type { Lease } from '../lease.ts';
import { keepLease } from './heart-beat.ts';

/** Does work while a lease is kept alive. The work's own signal is aborted when `signal` is, and when the lease is lost. */
export async function holdLease(
  engine: Engine,
  { lease, signal }: { lease: Lease; signal: AbortSignal },
  work: (signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const over = new AbortController();
  const working = AbortSignal.any([signal, over.signal]);
  const beating = keepLease(engine, { lease, signal: working, onLost: (error) => over.abort(error) });
  try {
    await work(working);
  } finally {
    over.abort(new Error('the work is over'));
    await beating;
  }
}
