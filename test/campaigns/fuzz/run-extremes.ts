import { timeLimits } from '../../../src/graphql/execution/time-limits.ts';
import { apiToken, startFuzzedServer } from './fuzzed-server.ts';
import { listDeepestQueries, listLongestTexts } from './generate/extreme-requests.ts';
import { readSchema } from './run-fuzz.ts';

interface ExtremesReport {
  /** Server errors, including masked GraphQL errors with HTTP status 200. */
  readonly errors5xx: number;
  /** The largest CPU time of one request, whether it was accepted or rejected. */
  readonly maxCpuSeconds: number;
}

const rejection = /"code":"(OPERATION_TOO_COMPLEX|INVALID_INPUT|BAD_USER_INPUT|BAD_REQUEST)"/;

/**
 * Sends the deepest queries and the longest texts to a server that has a large class and the default heap limit. Requests
 * are sent one at a time, and shrink until the server accepts them.
 *
 * @throws {Error} If the server crashes or does not respond, or lacks a service.
 */
export async function runExtremes(log: (line: string) => void): Promise<ExtremesReport> {
  const server = await startFuzzedServer('large');
  const times: { kind: string; seconds: number }[] = [];
  let errors5xx = 0;

  async function isAccepted(kind: string, operation: object): Promise<boolean> {
    const before = await server.readCpuTime();
    const response = await fetch(`${server.url}/graphql`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${apiToken}` },
      body: JSON.stringify(operation),
      signal: AbortSignal.timeout(timeLimits.mutation),
    }).catch((cause: unknown) => {
      throw new Error(`No response to the ${kind}`, { cause });
    });
    const body = await response.text();
    if (response.status === 401 || body.includes('"OFFLINE"'))
      throw new Error(`No service received the ${kind}: ${body.slice(0, 300)}`);
    times.push({ kind, seconds: (await server.readCpuTime()) - before });
    if (response.status >= 500 || body.includes('INTERNAL_SERVER_ERROR')) {
      errors5xx += 1;
      log(`${kind}: ${response.status} ${body.slice(0, 300)}`);
    }
    return response.ok && !rejection.test(body);
  }

  try {
    if (!server.targets) throw new Error('The server has no large class');
    const schema = readSchema();
    const cycles = listDeepestQueries(schema, server.targets);
    // The other mutations need the large class.
    const texts = listLongestTexts(schema, server.targets).toSorted(
      (a, b) => Number(a.kind.includes('deleteClass')) - Number(b.kind.includes('deleteClass')),
    );
    for (const { kind, variants } of [...cycles, ...texts])
      for (const operation of variants()) if (await isAccepted(kind, operation)) break;
    log(`extremes: ${times.length} requests for ${cycles.length} cycles and ${texts.length} texts`);
  } finally {
    await server.stop();
  }
  const slowest = times.toSorted((a, b) => b.seconds - a.seconds).slice(0, 5);
  for (const { kind, seconds } of slowest) log(`${seconds.toFixed(2)} s of CPU time: ${kind}`);
  return { errors5xx, maxCpuSeconds: slowest[0]?.seconds ?? 0 };
}
