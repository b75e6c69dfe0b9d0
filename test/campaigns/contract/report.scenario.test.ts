import { describe, expect, it } from 'vitest';
import type { ExchangeResult } from './difference.ts';
import { countVersions, describeDifferent, formatSummary, formatResult, meetsThreshold } from './report.ts';

function results(pve: string, matched: number, different: number): ExchangeResult[] {
  return Array.from({ length: matched + different }, (_, index) => ({
    exchange: {
      series: 's',
      pve,
      note: 'try',
      node: 'pve1',
      seconds: 0,
      index,
      request: { method: 'GET', path: '/api2/json/version', headers: {}, body: null },
      response: { status: 200, reason: 'OK', headers: [], body: null },
    },
    outcome: index < matched ? 'matched' : 'different',
    differences: [],
  }));
}

describe('the contract test report', () => {
  const pve8 = results('8.4.21', 96, 4);
  const pve9 = results('9.2.11', 400, 1);

  it('prints a total, plus one line per Proxmox version if there are several versions', () => {
    expect(formatSummary({ results: pve9, unread: [] })).toEqual([
      'CONTRACT matched=400 total=401 outside=0 ratio=0.9975',
    ]);
    expect(
      formatSummary({ results: [...pve8, ...pve9], unread: [{ row: 3, error: 'is not JSON' }] }),
    ).toEqual([
      'CONTRACT pve=8.4.21 matched=96 total=100 outside=0 ratio=0.9600',
      'CONTRACT pve=9.2.11 matched=400 total=401 outside=0 ratio=0.9975',
      'CONTRACT matched=496 total=501 outside=0 ratio=0.9900 unread=1',
    ]);
  });

  it('passes only if every Proxmox version reaches the required match ratio', () => {
    expect([...countVersions([...pve8, ...pve9]).keys()]).toEqual(['8.4.21', '9.2.11']);
    expect([meetsThreshold(pve9), meetsThreshold([...pve8, ...pve9])]).toEqual([true, false]);
  });

  it('reports differences that result from a mismatch in an earlier request', () => {
    const [first, second] = results('8.4.21', 0, 2);
    if (first === undefined || second === undefined) throw new TypeError('no results');
    const following = { ...second, follows: first.exchange };
    expect(describeDifferent([first, following])).toBe(
      '2 exchanges differ, 1 of them because of an earlier one',
    );
    expect(describeDifferent(results('8.4.21', 1, 0))).toBeUndefined();
    expect(formatResult(following)).toContain('follows from s:0 try');
  });
});
