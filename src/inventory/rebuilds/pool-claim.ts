/** What is stored about an original that was never seen in a pool. `omitted-pool.ts` has the rule. */
import { z } from 'zod';

const poolClaimSchema = z.object({
  /** The name for which the rule was last applied. */
  decidedFor: z.string().optional(),
  /** The pool that it counts as a member of while it has this name. It outlasts a rename, which may be undone. */
  inherited: z.object({ name: z.string(), pool: z.string() }).optional(),
  /** An account whose access would differ if the original were in that pool. */
  affected: z.object({ account: z.string(), effect: z.enum(['loses', 'gains']) }).optional(),
});

export type PoolClaim = z.output<typeof poolClaimSchema>;

export function parsePoolClaim(json: string | null | undefined): PoolClaim | undefined {
  return json ? poolClaimSchema.parse(JSON.parse(json)) : undefined;
}

export function formatPoolClaim(claim: PoolClaim): string {
  return JSON.stringify(poolClaimSchema.parse(claim));
}

/** Returns the pool that an original with this name counts as a member of. */
export function getInheritedPool(claim: PoolClaim | undefined, name: string): string | undefined {
  return claim?.inherited?.name === name ? claim.inherited.pool : undefined;
}
