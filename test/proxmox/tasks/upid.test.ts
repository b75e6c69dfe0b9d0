import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isUpid, parseUpid, type Upid } from '../../../src/proxmox/tasks/upid.ts';
import { recorded } from '../support/recorded.ts';

const toHex = (value: number) => value.toString(16).toUpperCase().padStart(8, '0');

function formatUpid({ node, pid, processStart, startTime, type, id, user }: Upid): string {
  return `UPID:${node}:${toHex(pid)}:${toHex(processStart)}:${toHex(startTime)}:${type}:${id}:${user}:`;
}

const word = (characters: string, minLength: number) =>
  fc.string({ unit: fc.constantFrom(...characters.split('')), minLength, maxLength: 12 });

const upid = fc.record({
  node: word('abcxyz019', 1),
  pid: fc.nat(0xffffffff),
  processStart: fc.nat(0xfffffffff),
  startTime: fc.nat(0xffffffff),
  type: word('abcqm_', 1),
  id: word('0123456789abc-.', 0),
  user: word('abc@!-_.', 1),
});

test('parseUpid recovers every field of a randomly generated UPID', async () => {
  await fc.assert(
    fc.property(upid, (task) => {
      const text = formatUpid(task);
      expect(isUpid(text)).toBe(true);
      expect(parseUpid(text)).toEqual(task);
    }),
  );
});

test('every UPID recorded from Proxmox is unchanged after parsing and formatting', () => {
  const found = new Set(JSON.stringify(recorded).match(/UPID:(?:[^":\\]*:){7}/g));
  expect(found.size).toBeGreaterThan(80);
  for (const text of found) expect(formatUpid(parseUpid(text))).toBe(text);
});

test('parseUpid rejects malformed UPIDs', async () => {
  await fc.assert(
    fc.property(fc.string(), (text) => {
      expect(isUpid(text)).toBe(false);
      expect(() => parseUpid(text)).toThrow(/not a valid Proxmox task ID/);
    }),
  );
  expect(isUpid('UPID:pve1:0035D677:03AB00C3:66DC5987:qmclone:9000:svc@pve')).toBe(false);
});
