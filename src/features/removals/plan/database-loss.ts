/** Decides whether the database has lost what it knew about a cluster. It is pure. */
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import { splitNames } from '../../../proxmox/lenient-schemas.ts';
import { channelTagPrefix } from '../../placements/index.ts';

/** What a cluster's first scan under the current database ID finds. */
export interface FirstScanFacts {
  readonly templates: readonly Pick<TemplateRow, 'vmid' | 'sourceVmid' | 'assignedName' | 'tags'>[];
  /** The VMIDs of the templates that have a marker. */
  readonly marked: ReadonlySet<number>;
  readonly hasSteps: boolean;
  /** Whether the cluster was scanned under another database ID. */
  readonly hasRecoveryState: boolean;
  readonly isSqliteCopy: boolean;
}

/** Returns how the database has lost its records, or undefined if it has lost none. */
export function classifyDatabaseLoss(facts: FirstScanFacts): 'EMPTY' | 'RESTORED' | undefined {
  const { templates, marked, hasSteps, hasRecoveryState, isSqliteCopy } = facts;
  // Marked copies, aliases and channel tags without a recorded step come from another database. Legacy replicas do not.
  const wasManaged = templates.some(
    ({ vmid, sourceVmid, assignedName, tags }) =>
      (sourceVmid !== null && marked.has(vmid)) ||
      assignedName !== null ||
      splitNames(tags).some((tag) => tag.startsWith(channelTagPrefix)),
  );
  if (wasManaged && !hasSteps) return 'EMPTY';
  // A backup from a release without recovery states has steps, but no state.
  return hasRecoveryState || (hasSteps && isSqliteCopy) ? 'RESTORED' : undefined;
}
