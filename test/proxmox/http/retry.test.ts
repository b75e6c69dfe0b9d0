import { expect, it } from 'vitest';
import { withRetries } from '../../../src/proxmox/http/retry.ts';

/** Runs an operation that always fails and returns the attempt count and delays. */
async function fail({ attempts = 3, repeatable = true, signal }: Partial<FailOptions> = {}) {
  const pauses: number[] = [];
  let tried = 0;
  const clock = { now: () => 0, sleep: async (ms: number) => void pauses.push(ms) };
  const options = { clock, random: () => 0.5, attempts, signal, repeatable: () => repeatable };
  const attempt = async () => {
    tried += 1;
    throw new Error('lost');
  };
  await expect(withRetries(options, attempt)).rejects.toThrow('lost');
  return { tried, pauses };
}

interface FailOptions {
  attempts: number;
  repeatable: boolean;
  signal: AbortSignal;
}

it('withRetries makes the configured number of attempts and waits between them', async () => {
  expect(await fail()).toEqual({ tried: 3, pauses: [500, 1000] });
  expect(await fail({ attempts: 1 })).toEqual({ tried: 1, pauses: [] });
});

it('withRetries does not retry after a permanent error or an abort', async () => {
  expect(await fail({ repeatable: false })).toEqual({ tried: 1, pauses: [] });
  expect(await fail({ signal: AbortSignal.abort() })).toEqual({ tried: 1, pauses: [] });
  expect(await fail({ signal: new AbortController().signal })).toMatchObject({ tried: 3 });
});
