import { FakeEngine } from '../graphql/fake-engine.ts';
import { startHub, type StartedHub, type StartOptions } from '../server/start-hub.ts';

/** A server with the sample database. Tests advance its runs manually. */
export interface HubWithRuns extends StartedHub {
  readonly engine: FakeEngine;
  /** Starts a run and returns its database ID and global ID. */
  startRun(): Promise<{ databaseId: number; id: string }>;
}

/** Starts a server on the sample database with an engine that only stores runs. */
export async function startHubWithRuns(options: StartOptions = {}): Promise<HubWithRuns> {
  const engine = new FakeEngine();
  const hub = await startHub({ services: engine.services, ...options });
  engine.store = hub.store;
  return {
    ...hub,
    engine,
    startRun: async () => {
      const [run] = await engine.request({ clusterId: 'cluster1', trigger: 'MUTATION' });
      if (!run) throw new TypeError('no run was stored');
      return {
        databaseId: run.id,
        id: Buffer.from(`ReplicationRun:${run.id}`).toString('base64'),
      };
    },
  };
}
