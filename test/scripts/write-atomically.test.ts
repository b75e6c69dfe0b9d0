import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { writeAtomically } from '../../scripts/write-atomically.ts';

let folder: string;
let path: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hub-atomic-'));
  path = join(folder, 'result');
});
afterEach(() => rmSync(folder, { recursive: true }));

it('uses the final name only once the output is complete', async () => {
  await writeAtomically(path, async (partial) => {
    writeFileSync(partial, 'half');
    await Promise.resolve();
    expect(readdirSync(folder)).not.toContain('result');
    writeFileSync(partial, 'whole');
  });
  expect(readdirSync(folder)).toEqual(['result']);
  expect(readFileSync(path, 'utf8')).toBe('whole');
});

it('leaves nothing of a write that fails', async () => {
  const fail = (partial: string) => {
    writeFileSync(partial, 'half');
    throw new Error('The disk is full');
  };
  await expect(writeAtomically(path, fail)).rejects.toThrow('The disk is full');
  expect(readdirSync(folder)).toEqual([]);
});

it('discards what a killed process has left', async () => {
  mkdirSync(join(`${path}.partial`, 'stale'), { recursive: true });
  await writeAtomically(path, (partial) => mkdirSync(join(partial, 'new'), { recursive: true }));
  expect(readdirSync(path)).toEqual(['new']);
});

it('keeps a directory that has entries', async () => {
  mkdirSync(join(path, 'mine'), { recursive: true });
  await expect(writeAtomically(path, mkdirSync)).rejects.toThrow(/ENOTEMPTY|EEXIST/);
  expect(readdirSync(path)).toEqual(['mine']);
});
