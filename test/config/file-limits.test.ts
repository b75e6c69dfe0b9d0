import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readClustersFile } from '../../src/config/clusters-file.ts';
import type { ConfigIssue } from '../../src/config/errors.ts';

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hub-limits-'));
});

afterEach(() => {
  rmSync(folder, { recursive: true });
});

function read(text: string, name = 'clusters.yaml') {
  const file = join(folder, name);
  writeFileSync(file, text);
  const issues: ConfigIssue[] = [];
  const parsed = readClustersFile({ file, required: true }, issues);
  return { parsed, messages: issues.map(({ message }) => message) };
}

function repeat(count: number, line: (index: number) => string): string {
  return Array.from({ length: count }, (_, index) => line(index)).join('');
}

const listOf = (count: number): string => `[${repeat(count - 1, () => '1,')}1]`;
const bomb = `a0: &a0 [1]\n${repeat(40, (index) => `a${index + 1}: &a${index + 1} [*a${index}, *a${index}]\n`)}`;

describe('the limits of the clusters file', () => {
  it.each([
    ['more than 1 MB', `# ${'x'.repeat(1_000_000)}\nclusters: []\n`, /exceeds the 1 MB limit/],
    ['a long list', `clusters: []\nx: ${listOf(1001)}\n`, /line 2: .*more than 1,000 entries/],
    ['a large mapping', repeat(1001, (index) => `k${index}: 1\n`), /line 1: .*more than 1,000 entries/],
    [
      'many values',
      repeat(60, (index) => `k${index}: ${listOf(1000)}\n`),
      /more than 50,000 keys and values/,
    ],
    ['much punctuation', `[${','.repeat(300_000)}]`, /more than 50,000 keys and values/],
    ['aliases that multiply', bomb, /more than 50,000 keys and values/],
    ['an alias within its own anchor', 'clusters: &a [*a]\n', /more than 50,000 keys and values/],
    [
      'many aliases',
      `a: &a 1\n${repeat(2, (index) => `k${index}: [${repeat(600, () => '*a,')}]\n`)}`,
      /more than 1,000 anchors and aliases/,
    ],
  ])('refuse %s', (_name, text, message) => {
    expect(read(text)).toEqual({ parsed: undefined, messages: [expect.stringMatching(message)] });
  });

  it('apply to JSON too', () => {
    const { messages } = read(`{"clusters": ${listOf(1001)}}`, 'clusters.json');
    expect(messages).toEqual([expect.stringContaining('more than 1,000 entries')]);
  });

  it('allow the longest list', () => {
    expect(read(listOf(1000)).parsed?.sections['clusters']).toHaveLength(1000);
  });

  it('allow the thousands of trusted copies that the setup can write', () => {
    const copies = repeat(5000, (index) => `      ${1000 + index}: hash\n`);
    expect(read(`clusters:\n  - id: lab\n    trusted_copies:\n${copies}`).messages).toEqual([]);
  });

  it('allow hundreds of clusters to share an anchor, also beside a cloud-config', () => {
    const clusters = repeat(300, (index) => `  - { id: c${index}, replication: *policy }\n`);
    const { parsed, messages } = read(
      `shared: &policy { mode: ALL_NODES }\nclusters:\n${clusters}families: [{ cloudConfig: { a: no } }]\n`,
    );
    expect(messages).toEqual([]);
    expect(parsed?.anchorKeys).toEqual(['shared']);
    expect(parsed?.sections['clusters']).toContainEqual({ id: 'c299', replication: { mode: 'ALL_NODES' } });
  });
});
