import { request as send } from 'node:https';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { systemClock, type Clock } from '../../../src/lib/clock.ts';
import { createSimulator, type Simulator, type SimulatorAddress } from '../../../src/simulator/simulator.ts';
import { compareResponses, readRecorded, type ComparableResponse } from './compare.ts';
import { planSeries } from './plan.ts';
import { readRecording, type Exchange } from './recording.ts';
import { readOwnSetups } from './run.ts';
import { SetupCatalog } from './setup-catalog.ts';

/** Shortens sleeps by a factor of 100, so that the 3 s delay of a 401 takes 30 ms. */
const fastClock: Clock = {
  now: () => systemClock.now(),
  sleep: (ms, signal) => systemClock.sleep(ms / 100, signal),
};

const { series: recording } = await readRecording(join(import.meta.dirname, '../../data/recorded.jsonl'));
const setups = new SetupCatalog(await readOwnSetups());

describe.each(['rec1', 'rec1-pve9'])('error responses over HTTPS, compared with the recording %s', (name) => {
  const series = recording.find((candidate) => candidate.name === name);
  const exchanges = (series?.exchanges ?? []).filter(isStandaloneError);
  let simulator: Simulator;
  let address: SimulatorAddress;

  beforeAll(async () => {
    if (series === undefined) throw new TypeError(`The recording has no series ${name}`);
    // Start with the tokens and users that the full series would create.
    const { world } = planSeries({ ...series, name: 'refusals', exchanges }, setups);
    simulator = createSimulator({ world, clock: fastClock, random: Math.random });
    const [first] = await simulator.listen({ host: '127.0.0.1', port: 0 });
    if (first === undefined) throw new TypeError('The simulator has no listening address');
    address = first;
  });

  afterAll(() => simulator.close());

  it('the recording contains more than ten error responses to compare', () => {
    expect(exchanges.length).toBeGreaterThan(10);
  });

  it.each(exchanges.map((exchange) => [exchange.note, exchange] as const))(
    'the simulator returns the recorded error for the request "%s"',
    async (_, exchange) => {
      const response = await sendOver(address, exchange);
      expect(compareResponses(readRecorded(exchange.response), response, {})).toEqual([]);
    },
  );
});

/** Selects error responses to requests that need no ticket. */
function isStandaloneError({ request, response }: Exchange): boolean {
  return response.status >= 400 && !('Cookie' in request.headers);
}

/** Sends a request on a new connection with the recorded headers. */
function sendOver(address: SimulatorAddress, { request }: Exchange): Promise<ComparableResponse> {
  return new Promise((resolve, reject) => {
    const outgoing = send(
      {
        host: address.host,
        port: address.port,
        method: request.method,
        path: request.path,
        headers: { ...request.headers, Connection: 'close' },
        agent: false,
        ca: address.ca,
      },
      (incoming) => {
        const chunks: Buffer[] = [];
        incoming.on('data', (chunk: Buffer) => chunks.push(chunk));
        incoming.on('error', reject);
        incoming.on('end', () => {
          const text = Buffer.concat(chunks).toString();
          const json = incoming.headers['content-type']?.startsWith('application/json') ?? false;
          resolve({
            status: incoming.statusCode ?? 0,
            reason: incoming.statusMessage ?? '',
            headers: Object.entries(incoming.headers).map(([name, value]) => [name, String(value)] as const),
            body: json ? JSON.parse(text) : text,
            json,
          });
        });
      },
    );
    outgoing.on('error', reject);
    outgoing.end(request.body ?? undefined);
  });
}
