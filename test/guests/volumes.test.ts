import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { z } from 'zod';
import {
  addLeftoverVolumes,
  addSkippedVolumes,
  toUnusedDisks,
  wasCreatedBy,
} from '../../src/guests/volumes.ts';
import { formatAdvice } from '../../src/jobs/step-state.ts';

const volume = { clusterId: 'lab', vmid: 100, node: 'pve1', volume: 'data:100/vm-100-disk-0.qcow2' };

test('a volume is recorded and named once, however often it is found', () => {
  const other = { ...volume, node: 'pve2' };
  const first = addLeftoverVolumes({ advice: {} }, [volume]);
  expect(addLeftoverVolumes(first, [])).toEqual(first);
  expect(addLeftoverVolumes(first, [volume])).toEqual(first);
  expect(addLeftoverVolumes(first, [volume, other])).toEqual(
    addLeftoverVolumes({ advice: {} }, [volume, other]),
  );
});

test("no warning has a command that could delete a later guest's disk", () => {
  const left = addLeftoverVolumes({ advice: {} }, [volume]);
  expect(left).toMatchObject({ leftVolumes: [volume] });
  expect(formatAdvice(left.advice)).toContain(volume.volume);
  expect(formatAdvice(left.advice)).not.toContain('pvesm free');
  expect(formatAdvice(addSkippedVolumes({ advice: {} }, [volume]).advice)).toContain(
    `"pvesh get /cluster/nextid --vmid 100 2>&1 | grep -qE '^100$|used before|next-id range' && pvesm free ${volume.volume}"`,
  );
});

test.each([
  ['a volume that the log names', {}, true],
  ['a file that the log names', { volume: 'local:100/vm-100-disk-1.raw' }, true],
  ['a volume that the log does not name', { volume: 'thin:vm-100-disk-2' }, false],
  ['its namesake on the source node', { node: 'pve1' }, false],
  ['its namesake on shared storage', { shared: true }, false],
  ['its older namesake', { ctime: 999 }, false],
  ['its namesake of unknown age', { ctime: undefined }, false],
])('whether a task created %s', (_, change, expected) => {
  const log = [
    '2026-12-27 09:50:12   Logical volume "vm-100-disk-0" created.',
    "Formatting '/var/lib/vz/images/100/vm-100-disk-1.raw', fmt=raw size=1024",
  ];
  const volume = { node: 'pve2', volume: 'thin:vm-100-disk-0', shared: false, ctime: 1000, ...change };
  expect(wasCreatedBy(volume, { target: 'pve2', startTime: 1000, log })).toBe(expected);
});

test.each([
  [0, true],
  [3600, true],
  [-20, true],
  [-60, false],
])("the proof for a real stopped migration, if the target's clock is off by %i s", (offset, expected) => {
  const lines = readFileSync(new URL('../data/recorded-5.jsonl', import.meta.url), 'utf8').split('\n');
  const read = <Data>(index: number, data: z.ZodType<Data>) =>
    z.object({ response: z.object({ body: z.object({ data }) }) }).parse(JSON.parse(lines[index] ?? ''))
      .response.body.data;
  const log = read(0, z.array(z.object({ t: z.string() }))).map(({ t }) => t);
  const { starttime: startTime } = read(1, z.object({ starttime: z.number() }));
  const [{ volid, ctime }] = read(2, z.tuple([z.object({ volid: z.string(), ctime: z.coerce.number() })]));
  const listed = { node: 'pve3', volume: volid, shared: false, ctime: ctime + offset };
  expect(wasCreatedBy(listed, { target: 'pve3', startTime, log })).toBe(expected);
});

test('unused disks do not replace those that a VM has', () => {
  expect(toUnusedDisks([volume])).toEqual({ unused0: volume.volume });
  expect(toUnusedDisks([volume], { scsi5: 'a', unused1: 'b' })).toEqual({ unused2: volume.volume });
});
