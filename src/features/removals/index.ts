/**
 * The gate that every automatic removal of a template must pass. Replication plans select the candidates, and the pure
 * rules in `plan/` decide whether each is removed, kept or submitted for approval. `service.ts` applies the gate
 * to plans and again before each deletion, and stores approvals. `database-loss.ts` detects an empty or restored
 * database.
 * `previous-images.ts` keeps one replica of each replaced or deleted image.
 */

export { describeCandidates, readGateRecords, type GateRecords } from './candidates.ts';
export { recordDatabaseLoss } from './database-loss.ts';
export {
  approveRemovals,
  digestRemovals,
  authorizeRemoval,
  deletePendingRemoval,
  gateRemovals,
  listPendingRemovals,
} from './service.ts';
export type { GateFamily } from './inputs.ts';
export { findGateBlockers } from './plan/gate.ts';
export { listCountedImages, maxPreviousImages } from './plan/previous-images.ts';
export { keepPreviousImages } from './previous-images.ts';
