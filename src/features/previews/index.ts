/**
 * Says what saving a policy or a family leads to, now or after a waiting period. No setting has a rule here.
 *
 * 1. `service.ts` reads the affected clusters into two models: one as stored, and one with the change.
 * 2. `plan/forecast.ts` lets the rules of the other features work on a model in memory, until nothing is left to do.
 * 3. `plan/effects.ts` does that with both models, at the end of each waiting period, and lists what differs.
 *
 * The forecast assumes that nobody changes anything, and that every copy that is not blocked succeeds. It makes no
 * transfers, builds or copies of class bases. It lists a deletion even if linked clones or protection delay it.
 */

export type { Effect } from './plan/effects.ts';
export { previewFamilyEffects, previewPolicyEffects } from './service.ts';
