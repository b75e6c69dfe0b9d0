import { expect, test } from 'vitest';
import { Lab } from '../support.ts';

async function readRepeatedly(path: string): Promise<string[]> {
  const lab = new Lab();
  const replies = await Promise.all(Array.from({ length: 12 }, () => lab.start('GET', path)));
  return replies.map(({ raw }) => raw.body);
}

test.each([
  ['keys', '/nodes/pve1/qemu/9000/config', /"data":\{"\w+"/],
  ['nested keys', '/access/permissions?path=/', /"\/":\{"[\w.]+"/],
  ['nodes', '/nodes', /"node":"\w+"/],
  ['guests of a node', '/nodes/pve1/qemu', /"vmid":\d+/],
  ['content types', '/storage/local', /"content":"\w+/],
])('the simulator varies the order of %s between requests', async (_name, path, firstItem) => {
  const bodies = await readRepeatedly(path);
  expect(new Set(bodies.map((body) => firstItem.exec(body)?.[0])).size).toBeGreaterThan(1);
});

test('the simulator orders response data identically when given the same seed', async () => {
  expect(await readRepeatedly('/storage')).toEqual(await readRepeatedly('/storage'));
});
