import { PassThrough } from 'node:stream';
import * as fc from 'fast-check';
import stringWidth from 'string-width';
import { describe, expect, it } from 'vitest';
import { createTable, renderTable, type Cell } from '../../../src/cli/output/table.ts';
import { styled } from '../../../src/cli/output/text.ts';

const now = Date.UTC(2026, 0, 2, 12);

function render(headings: readonly string[], rows: readonly (readonly Cell[])[], width?: number): string[] {
  return renderTable(createTable(headings, rows), { output: new PassThrough(), width, now });
}

function sortCharacters(text: string): string {
  return text.replaceAll(/\s/g, '').split('').sort().join('');
}

describe('renderTable', () => {
  it.each([
    [20, 'RUN  TRIGGER  COPIED'],
    [19, 'RUN  COPIED'],
    [10, 'RUN'],
  ])('omits only as many low-priority columns as necessary to fit a width of %i', (width, heading) => {
    const table = createTable(['run', 'trigger', 'copied'], [[1, 'boot', '2 GiB']], ['trigger', 'copied']);
    expect(renderTable(table, { output: new PassThrough(), width, now })[0]).toBe(heading);
  });

  it('right-aligns numbers, shows relative times and omits empty columns', () => {
    const rows = [
      [100, 'debian', null, new Date(now - 300_000), true],
      [9000, 'alpine', '', null, false],
    ];
    expect(render(['vmid', 'name', 'error', 'seen', 'base'], rows)).toEqual([
      'VMID  NAME    SEEN    BASE',
      ' 100  debian  5m ago  yes',
      '9000  alpine  –       no',
    ]);
  });

  it('wraps at spaces before it splits a name', () => {
    expect(render(['name', 'role'], [['ubuntu-24.04-20261101', 'replica of 90000']], 35)).toEqual([
      'NAME                   ROLE',
      'ubuntu-24.04-20261101  replica of',
      '                       90000',
    ]);
  });

  it('renders nothing if there are no rows', () => {
    expect(render(['vmid'], [])).toEqual([]);
  });

  it('wraps cells to the terminal width and breaks long names', () => {
    const rows = [
      [1, 'windows-2022-datacenter-core', 'no space is left on the storage'],
      [2, 'alpine', 'fine'],
    ];
    expect(render(['n', 'name', 'reason'], rows, 40)).toEqual([
      'N  NAME               REASON',
      '1  windows-2022-data  no space is left',
      '   center-core        on the storage',
      '2  alpine             fine',
    ]);
  });

  it('prints one value per line if the columns do not fit', () => {
    const rows = [
      [1, 'alpine', 'beta'],
      [2, 'debian', 'alpha'],
    ];
    expect(render(['vmid', 'name', 'cluster'], rows, 16)).toEqual([
      'VMID     1',
      'NAME     alpine',
      'CLUSTER  beta',
      '',
      'VMID     2',
      'NAME     debian',
      'CLUSTER  alpha',
    ]);
  });

  it('strips control sequences from plain and styled cells', () => {
    const lines = render(
      ['name', 'state'],
      [['\u001B[31mevil\u001B[0m\r\nname', styled('red', '\u001B[2Jbad')]],
    );
    expect(lines).toEqual(['NAME       STATE', 'evil name  bad']);
  });

  it('does not truncate a cell that starts with a space', () => {
    for (let width = 28; width <= 42; width += 1) {
      const lines = render(['name', 'reason'], [[' abcdefghijklm', ' 0123456789abcd 0123456789']], width);
      expect(lines.join('')).not.toContain('…');
    }
  });

  it('never exceeds the terminal width or drops characters', async () => {
    const text = fc.stringMatching(/^[a-z0-9中文./ -]{1,70}$/);
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(text, text, fc.integer({ min: 0, max: 99_999 })), { minLength: 1, maxLength: 5 }),
        fc.integer({ min: 36, max: 120 }),
        (rows, width) => {
          const lines = render(['name', 'reason', 'vmid'], rows, width);
          for (const line of lines) expect(stringWidth(line)).toBeLessThanOrEqual(width);
          const input = `NAMEREASONVMID${rows.flat().join('')}`;
          expect(sortCharacters(lines.join('')).replaceAll('–', '')).toBe(sortCharacters(input));
        },
      ),
    );
  });
});
