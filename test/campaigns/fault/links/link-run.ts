import type { FaultInput } from '../../../../src/simulator/faults.ts';
import type { TestServer } from '../../../support/environment/environment.ts';
import type { KillPoint } from '../../../support/environment/server-lifetime.ts';

/** The phase and cause of a single transfer failure. */
export type Break = Pick<Extract<FaultInput, { kind: 'transfer-breaks' }>, 'at' | 'by'>;

/** The faults and kill points of a run with two linked clusters. */
export interface LinkRun {
  readonly seed: number;
  /** Fraction of simulator responses that fail. */
  readonly share: number;
  /** Kill points of successive servers. One more server then runs to completion. */
  readonly killAt: readonly KillPoint[];
  /** Whether the database is erased after the first server is killed. */
  readonly losesDatabase: boolean;
  readonly breaks: readonly Break[];
  /** Number of requests after which the clusters are temporarily partitioned. */
  readonly partitionAfter?: number;
  /** Called for every server that starts. */
  readonly observe?: (server: TestServer) => void;
  /** Logs each injected fault, for debugging. */
  readonly trace?: (message: string) => void;
}
