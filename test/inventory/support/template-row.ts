import { blankRow } from '../../../src/inventory/record/blank-row.ts';
import type { TemplateRow } from '../../../src/inventory/template-rows.ts';

/** Builds a `Template` row. Defaults to a minimal original on pve1. */
export function templateRow(overrides: Partial<TemplateRow> = {}): TemplateRow {
  return {
    ...blankRow,
    id: 1,
    vmid: 100,
    name: 't100',
    node: 'pve1',
    clusterId: 'lab',
    clusterIp: 'host',
    proxmoxName: overrides.assignedName ?? overrides.name ?? 't100',
    ...overrides,
  };
}
