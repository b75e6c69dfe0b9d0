import { expect, test } from 'vitest';
import {
  findMissingPasswordPrivileges,
  listComparedVmids,
} from '../../../../src/features/doctor/checks/passwords.ts';
import type { TemplateRow } from '../../../../src/inventory/template-rows.ts';
import { templateRow } from '../../../inventory/support/template-row.ts';

const copy = { vmid: 101, sourceVmid: 100, isReplica: true };
const base = { isClassTemplate: true };
const baseCopy = { ...copy, ...base, isBaseCopy: true };

test.each<[string, Partial<TemplateRow>[], number[]]>([
  ['an original without copies', [{}], []],
  ['an original and its replica', [{}, copy], [100, 101]],
  ['an original and a deployed base', [{}, { ...copy, ...base }], []],
  ['a base with a standing order', [{ ...base, replicate: true }, baseCopy], [100, 101]],
  ['a base without one', [base, baseCopy], []],
  ["a link's source", [{}, { vmid: 500, clusterId: 'edge', sourceClusterId: 'lab', sourceVmid: 100 }], [100]],
  ["a link's target", [{ vmid: 500, sourceClusterId: 'main', sourceVmid: 100 }], [500]],
])('the compared passwords of %s', (_, columns, vmids) => {
  const rows = columns.map((row) => templateRow({ vmid: 100, clusterId: 'lab', ...row }));
  expect([...listComparedVmids('lab', rows)]).toEqual(vmids);
});

const granted = { 'VM.Config.Cloudinit': true };
const other = { 'VM.Audit': true };

test.each([
  ['on all guests', { '/vms': granted }, []],
  ['nowhere', { '/vms': other }, ['/vms']],
  ["only in the replicas' pool", { '/vms': other, '/pool/copies': granted, '/vms/101': granted }, ['/vms']],
  ['everywhere but on one guest', { '/vms': granted, '/vms/100': other }, ['/vms/100']],
])('with the privilege %s', (_, held, paths) => {
  expect(findMissingPasswordPrivileges([100, 101], held).map(({ path }) => path)).toEqual(paths);
});
