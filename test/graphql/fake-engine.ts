import type { ReplicationService, RunService, Services } from '../../src/graphql/services.ts';
import { JobError } from '../../src/jobs/errors.ts';
import { JobEvents } from '../../src/jobs/events.ts';
import type { Store } from '../../src/store/store.ts';

/** A job service and replicator that records runs without executing them. Assign `store` before use. */
export class FakeEngine implements RunService, ReplicationService {
  readonly services: Partial<Services> = { jobs: this, replicator: this };
  readonly events = new JobEvents();
  store: Store | undefined;

  get #prisma(): Store['prisma'] {
    if (!this.store) throw new TypeError('the fake engine has no store yet');
    return this.store.prisma;
  }

  async request({ clusterId = 'cluster1', idempotencyKey }: Parameters<ReplicationService['request']>[0]) {
    await this.#requireCluster(clusterId);
    const known = await this.#prisma.replicationRun.findFirst({
      where: { idempotencyKey: idempotencyKey ?? 'none' },
    });
    if (known) return [known];
    return [
      await this.#prisma.replicationRun.create({
        data: { clusterId, trigger: 'MUTATION', idempotencyKey, stepsTotal: 2 },
      }),
    ];
  }

  async findRunWaits() {
    return new Map();
  }

  async plan() {
    const line = {
      clusterId: 'cluster1',
      sourceVmid: 111,
      sourceName: 'ubuntu',
      sourceNode: 'pve1',
      guestKind: 'QEMU' as const,
      targetNode: 'pve4',
      state: 'WAITING' as const,
      method: 'SHARED_TARGET',
      bytes: 5_000_000_000n,
      warnings: [],
    };
    return [{ clusterId: 'cluster1', lines: [line], remove: [], keep: [], warnings: [] }];
  }

  async cancel(runId: number) {
    const run = await this.#prisma.replicationRun.findUnique({ where: { id: runId } });
    if (!run) throw new JobError('RUN_NOT_FOUND', `Run ${runId} not found`);
    return this.finish(runId, 'CANCELLED');
  }

  async retry(): Promise<never> {
    throw new JobError('NOTHING_TO_RETRY', 'no step failed');
  }

  async removeReplicas(): Promise<never> {
    throw new TypeError('confidential internal error');
  }

  async adoptTemplate(): Promise<never> {
    throw new JobError('TEMPLATE_NOT_FOUND', 'no such template');
  }

  async discardTemplateEdits(): Promise<never> {
    throw new JobError('TEMPLATE_NOT_FOUND', 'no such template');
  }

  async recoverTemplate(): Promise<never> {
    throw new JobError('TEMPLATE_NOT_FOUND', 'no such template');
  }

  async scan() {
    return [];
  }

  async pause(clusterId: string) {
    await this.#requireCluster(clusterId);
    await this.#prisma.cluster.update({ where: { id: clusterId }, data: { paused: true } });
  }

  async resume(clusterId: string) {
    await this.#prisma.cluster.update({ where: { id: clusterId }, data: { paused: false } });
  }

  async readPolicies() {
    return new Map<string, never>();
  }

  async readSchedule() {
    return { scanMs: 0, runMs: 0, nextScanAt: undefined, nextRunAt: undefined };
  }

  async setPolicy(): Promise<never> {
    throw new TypeError('the fake engine has no policies');
  }

  async resetPolicy(): Promise<never> {
    throw new TypeError('the fake engine has no policies');
  }

  /** Advances a run by one step. */
  async advance(runId: number) {
    const run = await this.#prisma.replicationRun.update({
      where: { id: runId },
      data: { status: 'RUNNING', stepsDone: { increment: 1 } },
    });
    this.events.emit('run', run);
    return run;
  }

  async finish(runId: number, outcome: 'SUCCEEDED' | 'BLOCKED' | 'CANCELLED') {
    const data = { status: 'FINISHED', outcome } as const;
    const run = await this.#prisma.replicationRun.update({ where: { id: runId }, data });
    this.events.emit('run', run);
    return run;
  }

  async #requireCluster(clusterId: string): Promise<void> {
    const cluster = await this.#prisma.cluster.findUnique({ where: { id: clusterId } });
    if (!cluster) throw new JobError('CLUSTER_NOT_FOUND', `Cluster ${clusterId} not found`);
  }

  approveRemovals: ReplicationService['approveRemovals'] = () => Promise.resolve([]);
}
