/** Builds the rows of base 410 on pve1, which has a standing order, and of its copies. */
import type { TemplateRow } from '../../../src/inventory/template-rows.ts';
import { templateRow } from './template-row.ts';

type Change = Partial<TemplateRow>;

const ofClass = { isReplica: true, isClassTemplate: true, classId: 1 } as const;

export function baseRow(change: Change = {}): TemplateRow {
  const own = { vmid: 410, name: 'net', generation: 'new', sourceVmid: 100, discoveredAt: new Date(1) };
  return templateRow({ ...ofClass, ...own, replicate: true, ...change });
}

/** The last digit of the VMID is the number of the node. */
export function copyRow(vmid: number, change: Change = {}): TemplateRow {
  const source = { sourceVmid: 410, sourceGeneration: 'new', copiedAt: new Date(2) };
  return templateRow({ ...ofClass, ...source, vmid, node: `pve${vmid % 10}`, isBaseCopy: true, ...change });
}

/** A copy of the disks that the base had before. */
export function earlierCopyRow(vmid: number, change: Change = {}): TemplateRow {
  return copyRow(vmid, { state: 'OUTDATED', sourceGeneration: 'old', replacedAt: new Date(3), ...change });
}
