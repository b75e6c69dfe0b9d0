import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { editPolicy } from '../../src/cli/rules.ts';
import { defaultPolicy, type ReplicationPolicy } from '../../src/features/placements/policy/policy.ts';

const current: ReplicationPolicy = { ...defaultPolicy, mode: 'ON_DEMAND' };
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hub-rules-'));
});

afterEach(() => {
  rmSync(folder, { recursive: true });
});

function setFromFile(text: string): Promise<ReplicationPolicy> {
  writeFileSync(join(folder, 'policy.yaml'), text);
  return editPolicy({ current, changes: [], file: 'policy.yaml' }, { folder });
}

function setFromInput(chunks: Iterable<Buffer>): Promise<ReplicationPolicy> {
  const context = { folder, stdin: Readable.from(chunks) };
  return editPolicy({ current, changes: [], file: '-' }, context);
}

describe('replacing a policy', () => {
  it.each(['', ' \r\n\n', '\uFEFF', '# mode: ON_DEMAND\n', '---\n# nothing\n...\n', 'null\n'])(
    'refuses %j from a file and from standard input',
    async (text) => {
      const refusal = { code: 'INVALID_POLICY', message: expect.stringContaining('is empty') };
      await expect(setFromFile(text)).rejects.toMatchObject(refusal);
      await expect(setFromInput([Buffer.from(text)])).rejects.toMatchObject(refusal);
    },
  );

  it('accepts an explicit empty mapping as the default policy', async () => {
    expect(await setFromFile('{}')).toEqual(defaultPolicy);
  });

  it('refuses a duplicate key', async () => {
    await expect(setFromFile('mode: ON_DEMAND\nmode: ALL_NODES\n')).rejects.toMatchObject({
      code: 'INVALID_POLICY',
      message: expect.stringContaining('line 2'),
    });
  });

  it('refuses a list that is too long', async () => {
    await expect(setFromFile(`nodes: { exclude: [${'a,'.repeat(1001)}] }`)).rejects.toMatchObject({
      code: 'INVALID_POLICY',
      message: expect.stringContaining('more than 1,000 entries'),
    });
  });

  it('stops reading standard input at the limit', async () => {
    let megabytes = 0;
    function* comments(): Generator<Buffer> {
      for (; megabytes < 30; megabytes += 1) yield Buffer.alloc(1_000_000, '#');
    }
    await expect(setFromInput(comments())).rejects.toMatchObject({
      code: 'FILE_UNREADABLE',
      message: expect.stringContaining('exceeds the 1 MB limit'),
    });
    expect(megabytes).toBeLessThan(30);
  });
});
