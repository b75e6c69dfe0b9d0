import type { TeacherLimits } from '../../../../src/domain/teacher-limits.ts';
import type { ClassResult } from '../../../../src/features/classes/operations/submission.ts';
import { createClassService, type ClassService } from '../../../../src/features/classes/service.ts';
import type { Replicator } from '../../../../src/features/replication/types.ts';
import type { JobService } from '../../../../src/jobs/index.ts';
import type { RunRow } from '../../../../src/jobs/rows.ts';
import type { ProxmoxClient } from '../../../../src/proxmox/client.ts';
import type { GuestState } from '../../../../src/simulator/state.ts';
import {
  createTestEnvironment,
  silentLogger,
  type EnvironmentOptions,
  type TestEnvironment,
} from '../../../support/environment/environment.ts';
import { buildClassWorld, clusterId, type ClassWorld } from './class-world.ts';

/** A test environment with one running server and its class service. */
export interface ClassEnvironment extends Pick<TestEnvironment, 'clock' | 'simulator' | 'store'> {
  jobs: JobService;
  replicator: Replicator;
  classes: ClassService;
  /** The configuration from which `classes` reads the limits for teachers. */
  cluster: { id: string; teachers?: TeacherLimits };
  /** A client with administrator privileges. */
  client: ProxmoxClient;
  /** Advances the clock until the promise settles. */
  drive<Result>(promise: Promise<Result>): Promise<Result>;
  /** Waits for a request and for its run to finish. */
  finish(request: Promise<ClassResult>): Promise<RunRow>;
  /** Returns the guests in the simulator. */
  guests(): readonly GuestState[];
  close(): Promise<void>;
}

export async function openClassEnvironment(
  world: ClassWorld = {},
  intervals?: EnvironmentOptions['intervals'],
): Promise<ClassEnvironment> {
  const environment = await createTestEnvironment({
    world: buildClassWorld(world),
    intervals,
    runAtStart: false,
    isTrusted: false,
  });
  const { clock, simulator, store, random } = environment;
  const server = environment.boot();
  const { jobs, replicator } = server;
  const client = server.clients.get(clusterId);
  if (client === undefined) throw new Error(`The world has no cluster ${clusterId}.`);
  const drive = async <Result>(promise: Promise<Result>): Promise<Result> => {
    await environment.drive(promise);
    return promise;
  };
  await drive(jobs.start());
  await drive(replicator.scan(clusterId));
  const cluster = { id: clusterId };
  return {
    cluster,
    clock,
    simulator,
    store,
    jobs,
    replicator,
    classes: createClassService({ ...server, clusters: [cluster], random, logger: silentLogger }),
    client,
    drive,
    finish: async (request) => {
      const { run } = await drive(request);
      if (run === undefined) throw new Error('The request did not create a run.');
      return drive(jobs.finished(run.id));
    },
    guests: () => simulator.state().clusters[0]?.guests ?? [],
    close: async () => {
      await drive(jobs.stop());
      await environment.close();
    },
  };
}
