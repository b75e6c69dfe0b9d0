import { describe, expect, test } from 'vitest';
import type { OriginTask, TaskTrail, TemplateDetails } from '../../../src/inventory/observation.ts';
import { toTemplateDetails } from '../../../src/inventory/scan/guests.ts';
import {
  findContentChange,
  renewStamp,
  toStampColumns,
  type StampRow,
} from '../../../src/inventory/stamps/stamp.ts';
import { parseDisks } from '../../../src/proxmox/guests/disks.ts';

const volume = 'tank:base-100-disk-0';

interface Reading extends Pick<TemplateDetails, 'uid'> {
  readonly node?: string;
  readonly size?: string;
  readonly used?: number;
  /** Null if the tasks could not be read. */
  readonly trail?: TaskTrail | null;
}

function toTemplate({ node = 'pve1', size = '1G', used, trail = {}, uid }: Reading) {
  const options = { scsi0: `${volume},size=${size}` };
  const config = {
    options,
    disks: parseDisks(options),
    digest: '',
    tags: [],
    template: true,
    protection: false,
  };
  const details = toTemplateDetails(config, { kind: 'qemu', vmid: 100, readAt: 0 });
  const diskUsage = used === undefined ? undefined : { [volume]: used };
  return { node, details: { ...details, uid, taskTrail: trail, diskUsage } };
}

/** Scans once for each reading, 100 s apart from second 1000 on. Lists the changes, and `stale` for a stale base. */
function follow(...readings: Reading[]): string {
  let row: StampRow = {};
  const results = readings.map((reading, index) => {
    const template = toTemplate(reading);
    const change = findContentChange(template, row);
    const at = (1000 + 100 * index) * 1000;
    const columns = toStampColumns(renewStamp(template, row, { at, hasSnapshot: () => true }));
    row = { ...columns, node: template.node, identity: template.details.identity };
    return [change ?? '-', columns.hasStaleBase && 'stale'].filter(Boolean).join('+');
  });
  return results.join(' ');
}

function built(startTime: number, change: Partial<OriginTask> = {}): Reading {
  return {
    trail: {
      origin: { upid: `task ${startTime}`, startTime, action: 'build', isConclusive: true, ...change },
    },
  };
}

type Case = [string, Reading[], string];

describe('tasks and uids', () => {
  test.each<Case>([
    ['a new conversion, once', [built(900), built(1050), built(1050)], '- CONVERTED -'],
    ['a conversion in the second of the last', [built(900), built(900, { upid: 'other' })], '- CONVERTED'],
    ['a conversion on a node whose clock is behind', [built(500), built(600)], '- CONVERTED'],
    ['a restore', [built(900), built(1050, { action: 'restore' })], '- RESTORED'],
    ['a conversion after the history was empty', [{}, built(1050)], '- CONVERTED'],
    [
      'a conversion while the tasks were unreadable',
      [built(900), { trail: null }, built(1050)],
      '- - CONVERTED',
    ],
    ['a task that leaves the history and returns', [built(900), {}, built(900)], '- - -'],
    ['an older task', [built(900), built(800), built(900)], '- - -'],
    ['the first reading', [{ trail: null }, built(1050)], '- -'],
    ['a task that was hidden', [{}, built(900)], '- -'],
    ['a task on a node that was off', [built(100, { isConclusive: false }), built(900)], '- -'],
    ['another uid', [{ uid: 'a' }, { uid: 'b' }, { uid: 'b' }], '- CONVERTED -'],
    [
      'another uid, and later its task',
      [{ uid: 'a' }, { uid: 'b', trail: null }, { uid: 'b', ...built(1050) }],
      '- CONVERTED -',
    ],
    [
      'a restore that keeps the uid',
      [{ uid: 'a' }, { uid: 'a', ...built(1050, { action: 'restore' }) }],
      '- RESTORED',
    ],
    ['a uid that is gained, lost and gained', [{}, { uid: 'a' }, {}, { uid: 'b' }], '- - - -'],
  ])('%s', (_, readings, expected) => {
    expect(follow(...readings).replaceAll('+stale', '')).toBe(expected);
  });
});

describe('volumes on ZFS', () => {
  const resized = { trail: { resize: 'resize' } };
  const migrated = { trail: { relocation: 'migration' } };
  test.each<Case>([
    ['a write', [{ used: 5 }, { used: 4 }, { used: 4 }], '- WRITTEN+stale -+stale'],
    ['a write between two readings', [{ used: 5 }, {}, { used: 6 }], '- - WRITTEN+stale'],
    ['the first reading', [{}, { used: 5 }], '- -'],
    ['a migration', [{ used: 5 }, { node: 'pve2' }, { node: 'pve2', used: 6 }], '- - -'],
    [
      'a migration away and back, and then a write',
      [{ used: 5 }, { used: 6, ...migrated }, { used: 7, ...migrated }],
      '- - WRITTEN+stale',
    ],
    [
      'a resize, and then a migration',
      [{ used: 5 }, { used: 5, size: '2G' }, { used: 6, size: '2G', node: 'pve2' }],
      '- -+stale -+stale',
    ],
    ['a resize with a write', [{ used: 5 }, { used: 6, size: '2G', ...resized }], '- WRITTEN+stale'],
    ['a resize before the first scan', [resized, {}], '-+stale -+stale'],
    [
      'a larger disk in place of a resized one',
      [
        { used: 5, ...resized },
        { used: 6, size: '2G', ...resized },
      ],
      '-+stale WRITTEN',
    ],
    ['a second conversion', [built(900), built(1050)], '- CONVERTED+stale'],
    ['another guest', [{ uid: 'a', ...resized }, { uid: 'b' }], '-+stale CONVERTED'],
  ])('%s', (_, readings, expected) => {
    expect(follow(...readings)).toBe(expected);
  });
});
