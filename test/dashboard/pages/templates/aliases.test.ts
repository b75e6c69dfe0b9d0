import { expect, test } from 'vitest';
import { listAliases, listOtherNames } from '../../../../src/dashboard/pages/templates/aliases.ts';
import { createOriginal } from '../../support/rows.ts';

test('a template has an alias only where the alias serves its version', () => {
  const served = { name: 'os', clusterId: 'lab', node: 'lab1', version: '1' };
  const others = [{ version: '2' }, { version: null }, { clusterId: 'edge' }];
  const aliasPlacements = [served, ...others.map((other) => ({ ...served, ...other }))];
  const families = [{ name: 'os', channels: [{ alias: 'os', aliasPlacements }] }];
  const row = createOriginal({ vmid: 9000 });
  expect(listAliases(families, row)).toEqual([]);
  const release = { family: { name: 'os' }, version: { name: '1', state: 'READY' } } as const;
  expect(listAliases(families, { ...row, ...release })).toMatchObject([served]);
  expect(listOtherNames(families, { ...row, ...release })).toEqual(['os']);
  expect(listOtherNames(families, { ...row, ...release, name: 'os' })).toEqual([]);
});
