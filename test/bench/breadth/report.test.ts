import { describe, expect, it } from 'vitest';
import { formatResult, formatTable, type Row } from '../../../bench/breadth/report.ts';

const nodeMs = 30;
const rows: Row[] = [
  {
    interface: 'cli',
    name: 'stats',
    small: { cpuMs: 600, statements: NaN },
    large: { cpuMs: 720, statements: NaN },
  },
  {
    interface: 'graphql',
    name: 'stats',
    small: { cpuMs: 3, statements: 2 },
    large: { cpuMs: 6, statements: 2 },
  },
  {
    interface: 'graphql',
    name: 'links',
    small: { cpuMs: 9, statements: 4 },
    large: { cpuMs: 90, statements: 40 },
  },
];

describe('the report of the breadth benchmark', () => {
  it('lists the rows with an aim first, and the others by time', () => {
    const [, ...body] = formatTable(rows, nodeMs).map((line) => line.replaceAll(/ +/g, ' '));
    expect(body).toEqual([
      'cli stats 0.96 600.0 720.0 20.0 24.0 1.2',
      'graphql links 9.0 90.0 0.3 3.0 10.0 4, 40',
      'graphql stats 3.0 6.0 0.1 0.2 2.0 2, 2',
    ]);
  });

  it('gives the worst gap of the commands in the result line', () => {
    expect(formatResult(rows, nodeMs)).toBe('BREADTH cli=0.96 growth=10.0 missed=0/1 node_ms=30');
  });
});
