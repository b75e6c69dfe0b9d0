import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import type { ExchangeResult } from './difference.ts';
import type { Json } from './json.ts';
import { planSeries } from './plan.ts';
import { readRecording, type Exchange, type Series } from './recording.ts';
import { replaySeries } from './replay.ts';
import { countScore, formatResult, formatScore, REQUIRED_RATIO } from './report.ts';
import { readOwnSetups, runContract } from './run.ts';
import { SetupCatalog } from './setup-catalog.ts';

const RECORDING = join(import.meta.dirname, '../../data/recorded.jsonl');

/** Known differences from the recording, with their reasons. */
const ALLOWED_DIFFERENCES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  '8.4.21': {
    'rec2:97':
      'guests 101 and 102 show stale statistics of deleted guests with the same VMIDs, which is not simulated',
  },
  '9.2.11': {},
};

describe.each(Object.keys(ALLOWED_DIFFERENCES))('simulator contract with Proxmox VE %s', (pve) => {
  const warnings: string[] = [];
  let results: readonly ExchangeResult[] = [];

  beforeAll(async () => {
    const warn = (message: string) => warnings.push(message);
    ({ results } = await runContract({ file: RECORDING, pve, warn }));
  });

  it('the simulator reproduces the required fraction of the recorded responses', () => {
    const score = countScore(results);
    expect(score.ratio, formatScore(score)).toBeGreaterThanOrEqual(REQUIRED_RATIO);
  });

  it('the simulator differs from the recording only where a difference is explicitly allowed', () => {
    const different = results.filter((result) => result.outcome === 'different');
    const broken = different.map(({ exchange }) => `${exchange.series}:${exchange.index}`);
    expect(broken, different.map(formatResult).join('\n')).toEqual(
      Object.keys(ALLOWED_DIFFERENCES[pve] ?? {}),
    );
  });

  it('recorded requests are skipped only if the simulator does not support their endpoint', () => {
    const outside = results.filter((result) => result.outcome === 'outside');
    const paths = outside.map(({ exchange }) =>
      exchange.request.path.replace(/^.*\/(qemu|tasks)\/[^/]+\//, ''),
    );
    expect(new Set(paths).difference(new Set(OUTSIDE))).toEqual(new Set());
  });

  it('every step that prepares the simulator state runs without warnings', () => {
    expect(warnings).toEqual([]);
  });
});

/** Recorded endpoints that the simulator does not support, and the endpoints of their tasks. */
const OUTSIDE = [
  'resize',
  'snapshot',
  'status/shutdown',
  'cloudinit',
  'cloudinit/dump?type=user',
  'status',
  'log',
];

describe('replaySeries', () => {
  const at = { login: 0, badEnum: 49, definitions: 41, missing: 51 };
  let series: Series;

  beforeAll(async () => {
    const recording = await readRecording(RECORDING);
    const found = recording.series.find((candidate) => candidate.name === 'rec1');
    if (found === undefined) throw new TypeError('The recording has no series rec1');
    series = found;
  });

  it.each<[string, number, (response: Exchange['response']) => Partial<Exchange['response']>, string]>([
    ['a changed status', at.missing, () => ({ status: 404 }), 'status'],
    ['a changed reason phrase', at.missing, () => ({ reason: 'gone' }), 'reason'],
    ['a changed header', at.missing, () => ({ headers: [['Content-Type', 'text/html']] }), 'header'],
    [
      'an added key',
      at.login,
      ({ body }) => ({ body: changeData(body, (data) => ({ ...data, more: 1 })) }),
      'missing',
    ],
    [
      'a removed key',
      at.login,
      ({ body }) => ({
        body: changeData(body, ({ username, ticket }) => ({
          username: username ?? '',
          ticket: ticket ?? '',
        })),
      }),
      'extra',
    ],
    [
      'a changed type',
      at.login,
      ({ body }) => ({ body: changeData(body, (data) => ({ ...data, username: 1 })) }),
      'type',
    ],
    [
      'a changed error',
      at.badEnum,
      () => ({ body: { data: null, errors: { type: 'no' }, message: 'no' } }),
      'text',
    ],
    ['a removed list entry', at.definitions, () => ({ body: { data: [] } }), 'extra'],
  ])(
    'reports a difference if the recorded response is modified to have %s',
    async (_, index, change, kind) => {
      const exchanges = series.exchanges.map((exchange) =>
        exchange.index === index
          ? { ...exchange, response: { ...exchange.response, ...change(exchange.response) } }
          : exchange,
      );
      const plan = planSeries({ ...series, exchanges }, new SetupCatalog(await readOwnSetups()));
      const results = await replaySeries({ ...plan, warn: () => undefined });
      expect(results[index]?.outcome).toBe('different');
      expect(results[index]?.differences.map((difference) => difference.kind)).toContain(kind);
    },
  );
});

function changeData(body: Json, change: (data: { [key: string]: Json }) => { [key: string]: Json }): Json {
  if (body === null || typeof body !== 'object' || Array.isArray(body)) return body;
  const { data = null } = body;
  return data === null || typeof data !== 'object' || Array.isArray(data)
    ? body
    : { ...body, data: change(data) };
}
