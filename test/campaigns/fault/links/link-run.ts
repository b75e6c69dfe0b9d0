import type { FaultInput } from '../../../../src/simulator/faults.ts';
import type { LabServer } from '../../../features/replication/support/laboratory.ts';
import type { KillPoint } from '../../../features/replication/support/life.ts';

/** Where and by what a transfer breaks, once. */
export type Break = Pick<Extract<FaultInput, { kind: 'transfer-breaks' }>, 'at' | 'by'>;

/** Two clusters and a link: what goes wrong between them, and where servers die. */
export interface LinkRun {
  readonly seed: number;
  /** Share of the simulator's answers that are faulty. */
  readonly share: number;
  /** Where one server after the other dies; then one lives on. */
  readonly killAt: readonly KillPoint[];
  /** Whether the first server's successor finds an empty database. */
  readonly forgets: boolean;
  readonly breaks: readonly Break[];
  /** After so many requests nothing passes between the clusters for a while. */
  readonly apartAfter?: number;
  /** Told of each server that boots. */
  readonly observe?: (server: LabServer) => void;
  /** To follow one run. */
  readonly trace?: (message: string) => void;
}
