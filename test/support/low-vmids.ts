/**
 * Adds a VMID range to a policy, so that new guests get the VMIDs 100, 101 and so on, and classes start at 10000.
 * A policy with `vmidRange: undefined` keeps the product's default.
 */
export function withLowVmids(policy?: unknown): object {
  return Object.assign({ vmidRange: { first: 100, last: 9999 } }, policy);
}
