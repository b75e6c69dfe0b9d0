/** Selects the replicas that `replicate remove --excluded` removes. */
import type { ProblemCode } from '../../../domain/problem-codes.ts';
import { reevaluate, type EvaluatedScan, type PlanOriginal } from './evaluated-scan.ts';

/**
 * The exclusions that come from the policy. Exclusions because of a version or a class are not listed, because
 * families and classes remove their own copies.
 */
const policyExclusions = new Set<ProblemCode | undefined>([
  'EXCLUDED_NODE',
  'EXCLUDED_TEMPLATE',
  'NOT_SELECTED',
  'SHARED_STORAGE',
  'SAME_NAME',
]);

/**
 * Lists the replicas that the policy would not make, even on request, sorted by VMID. Omits replicas whose original is
 * not verified to exist, because they may be its last copies.
 */
export function listExcludedReplicas(scan: EvaluatedScan): PlanOriginal['replicas'] {
  const { originals } = scan.policy.mode === 'ON_DEMAND' ? reevaluate(scan, { request: {} }) : scan;
  const nodes = new Map(originals.map(({ vmid, node }) => [vmid, node]));
  const isExcluded = ({ node: ownNode, mergedWith, placements }: PlanOriginal, node: string | null) =>
    // A merged original that is not newer displaces no replica by itself, but its node would not get a new one.
    (ownNode !== node && mergedWith.some((vmid) => nodes.get(vmid) === node)) ||
    policyExclusions.has(placements.find((placement) => placement.node === node)?.exclusion?.code);
  return originals
    .filter(({ observed, integrity }) => observed && integrity === 'VERIFIED')
    .flatMap((original) => original.replicas.filter(({ node }) => isExcluded(original, node)))
    .sort((a, b) => a.vmid - b.vmid);
}
