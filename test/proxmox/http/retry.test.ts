import { expect, it } from 'vitest';
import { withRetries } from '../../../src/proxmox/http/retry.ts';

/** How often something that fails is tried, and after which pauses. */
async function fail({ attempts = 3, repeatable = true, signal }: Partial<Given> = {}) {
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

interface Given {
  attempts: number;
  repeatable: boolean;
  signal: AbortSignal;
}

it('tries as often as told, and pauses between', async () => {
  expect(await fail()).toEqual({ tried: 3, pauses: [500, 1000] });
  expect(await fail({ attempts: 1 })).toEqual({ tried: 1, pauses: [] });
});

it('tries once what is not to be repeated, or when the caller has given up', async () => {
  expect(await fail({ repeatable: false })).toEqual({ tried: 1, pauses: [] });
  expect(await fail({ signal: AbortSignal.abort() })).toEqual({ tried: 1, pauses: [] });
  expect(await fail({ signal: new AbortController().signal })).toMatchObject({ tried: 3 });
});
