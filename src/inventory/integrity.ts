import type { Integrity } from '../../prisma/generated/sqlite/enums.ts';
import type { Lineage } from './lineage/lineage.ts';
import type { ClusterObservation, ObservedTemplate } from './observation.ts';

/** Whether a template may be served and copied. Only VERIFIED templates may. */
export interface IntegrityResult {
  integrity: Integrity;
  /** Explains an integrity other than VERIFIED. Names configuration keys, never their values. */
  integrityDetail: string | null;
}

/** The columns of a `Template` row that the integrity rules read. */
export interface IntegrityRow extends Partial<IntegrityResult> {
  vmid: number;
}

/** A cluster's scan, rows and lineages. The maps are keyed by VMID. */
export interface IntegrityContext {
  observation: ClusterObservation;
  templatesByVmid: ReadonlyMap<number, ObservedTemplate>;
  rows: ReadonlyMap<number, IntegrityRow>;
  lineages: ReadonlyMap<number, Lineage>;
}

/** Returns a template's integrity problem, or undefined if the rule finds none. */
type IntegrityRule = (template: ObservedTemplate, context: IntegrityContext) => IntegrityResult | undefined;

/** The rules in order of precedence, which is the order of the `Integrity` enum. */
const rules: readonly IntegrityRule[] = [];

/**
 * Computes a template's integrity for both the recorder and the planners. A template that the scan could not
 * read keeps its stored integrity.
 */
export function assessIntegrity(vmid: number, context: IntegrityContext): IntegrityResult {
  const template = context.templatesByVmid.get(vmid);
  if (!template?.seen) {
    const { integrity = 'VERIFIED', integrityDetail = null } = context.rows.get(vmid) ?? {};
    return { integrity, integrityDetail };
  }
  for (const rule of rules) {
    const problem = rule(template, context);
    if (problem) return problem;
  }
  return { integrity: 'VERIFIED', integrityDetail: null };
}
