import { expect, test } from 'vitest';
import { hasOnlyCopies, isReplacedBy } from '../../../../src/features/removals/plan/originals.ts';
import type { TemplateRow } from '../../../../src/inventory/template-rows.ts';
import { templateRow } from '../../../inventory/support/template-row.ts';

const intact = templateRow({ vmid: 900, buildId: 'a' });
const damaged = { ...intact, integrity: 'DISK_MISSING' } as const;
const rebuilt = { ...intact, buildId: 'b' };

test.each<[TemplateRow['state'], string, TemplateRow | undefined, boolean]>([
  ['OUTDATED', 'a rebuilt', rebuilt, true],
  ['OUTDATED', 'a damaged', damaged, false],
  ['OUTDATED', 'a deleted', undefined, false],
  ['PRESENT', 'an intact', intact, true],
  ['ORPHANED', 'an unrelated', rebuilt, false],
])('whether a copy that is %s is replaced by %s source', (state, _name, source, expected) => {
  expect(isReplacedBy(templateRow({ vmid: 100, buildId: 'a', state }), source)).toBe(expected);
});

test.each<[string, TemplateRow | undefined, TemplateRow[], boolean]>([
  ['no original', undefined, [], true],
  ['a damaged original', damaged, [damaged], true],
  ['another build under the source VMID', rebuilt, [], true],
  ['an intact link copy', intact, [], false],
  ['a damaged link copy of an intact original', damaged, [intact], false],
])('whether only copies remain with %s', (_name, source, originals, expected) => {
  expect(hasOnlyCopies('a', source, originals)).toBe(expected);
});
