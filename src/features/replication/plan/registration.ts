/** Lets the dry run of a base's registration plan as if it had been recorded. */
import type { ClusterObservation } from '../../../inventory/observation.ts';
import type { StoredCluster } from './evaluated-scan.ts';
import type { BaseRegistration } from './types.ts';

interface Planned {
  readonly observation: ClusterObservation;
  readonly stored: StoredCluster;
}

export function assumeRegistered(
  { observation, stored }: Planned,
  { vmid, order }: BaseRegistration,
): Planned {
  const { records, snapshot } = stored;
  const columns = { isClassTemplate: true, replicate: true, classId: order.classId, sourceClusterId: null };
  const templates = observation.templates.map((template) => {
    const { details } = template;
    if (template.vmid !== vmid || !details) return template;
    return { ...template, details: { ...details, marker: undefined }, proof: { evidence: 'row' } as const };
  });
  const rows = records.rows.map((row) => (row.vmid === vmid ? { ...row, ...columns } : row));
  const baseOrders = new Map([...(snapshot.baseOrders ?? []), [order.classId, order]]);
  return {
    observation: { ...observation, templates },
    stored: { ...stored, records: { ...records, rows }, snapshot: { ...snapshot, baseOrders } },
  };
}
