import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import type { SimulatorRequest, SimulatorResponse } from '../../../../src/simulator/simulator.ts';
import type { SimulatorState } from '../../../../src/simulator/state.ts';
import type { Store } from '../../../../src/store/store.ts';

/** A copy and its outcome. */
interface Copy {
  readonly source: number;
  readonly vmid: number;
  /** Token of the step that requested the clone. */
  readonly token: string | undefined;
  /** Data size of the source. */
  readonly bytes: number;
  /** Number of cluster changes before the copy started. */
  readonly epoch: number;
  /** Target node, once a request has specified it. */
  target: string;
  /** Whether a transient fault or a server crash justifies repeating the copy. */
  isExcused: boolean;
  state: 'running' | 'finished' | 'abandoned';
}

/**
 * Tracks copies from the requests that the simulator receives. A copy that is abandoned without an
 * injected fault was rejected. Repeating it before the cluster changes counts as wasted bytes.
 */
export class CopyTracker {
  readonly #state: () => SimulatorState;
  readonly #copies: Copy[] = [];
  #epoch = 0;

  constructor(state: () => SimulatorState) {
    this.#state = state;
  }

  /** Records a cluster change, after which rejected copies may be retried. */
  change(): void {
    this.#epoch += 1;
  }

  /** Records the effect of a request. */
  note({ method, path, body = '' }: SimulatorRequest, { status }: SimulatorResponse): void {
    if (status !== 200 || method === 'GET') return;
    const match = /\/nodes\/[^/]+\/qemu\/(\d+)(?:\/(\w+))?(?:\?|$)/.exec(path);
    if (!match) return;
    const [, vmid, action] = match;
    const form = new URLSearchParams(body);
    const target = form.get('target');
    if (action === 'clone') this.#begin(Number(vmid), form);
    else if (action === 'template') this.#end(Number(vmid), 'finished');
    else if (action === 'migrate' && target !== null) this.#direct(Number(vmid), target);
    else if (action === undefined && method === 'DELETE') this.#end(Number(vmid), 'abandoned');
  }

  /** Permits a repeat of the copy whose request had a transient fault. */
  excuse({ path, body = '' }: { path: string; body?: string | undefined }): void {
    const newid = Number(new URLSearchParams(body).get('newid') ?? 0);
    const named = Number(/\/qemu\/(\d+)/.exec(path)?.[1] ?? 0);
    for (const copy of this.#copies) {
      if (copy.vmid === newid || copy.vmid === named) copy.isExcused = true;
    }
  }

  /** Permits a repeat of all running copies after a server crash. */
  excuseAll(): void {
    for (const copy of this.#copies) if (copy.state === 'running') copy.isExcused = true;
  }

  /** Returns the bytes wasted on repeating rejected copies. */
  async countRepeated({ prisma }: Store): Promise<number> {
    // A class VM never becomes a template, so requests cannot distinguish its later deletion from a rollback.
    const steps = await prisma.replicationStep.findMany({
      where: { kind: { in: ['CLASS_TEACHER', 'CLASS_STUDENT'] }, phase: 'DONE' },
    });
    const delivered = new Set(
      steps.map(({ token }) => this.#copies.findLast((copy) => copy.token === token)),
    );
    const rejected = this.#copies.filter(
      (copy) => copy.state === 'abandoned' && !copy.isExcused && !delivered.has(copy),
    );
    const groups = Map.groupBy(rejected, ({ source, target, epoch }) => `${source} ${target} ${epoch}`);
    return [...groups.values()].flatMap((group) => group.slice(1)).reduce((sum, { bytes }) => sum + bytes, 0);
  }

  #begin(source: number, form: URLSearchParams): void {
    const cluster = this.#state().clusters[0];
    const volumes = cluster?.volumes.filter((volume) => volume.vmid === source) ?? [];
    const bytes = volumes.reduce((sum, { data }) => sum + data, 0);
    const vmid = Number(form.get('newid'));
    const target = form.get('target') ?? '';
    const { kind, token } = parseMarker(form.get('description') ?? undefined, vmid) ?? {};
    // A linked clone moves data only if it is migrated, which a class VM never is.
    if (form.get('full') === '0' && kind !== 'replica' && kind !== 'class-base') return;
    const copy = { source, vmid, token, bytes, target, epoch: this.#epoch };
    this.#copies.push({ ...copy, isExcused: false, state: 'running' });
  }

  #find(vmid: number): Copy | undefined {
    return this.#copies.findLast((copy) => copy.vmid === vmid && copy.state === 'running');
  }

  #direct(vmid: number, target: string): void {
    const copy = this.#find(vmid);
    if (copy) copy.target = target;
  }

  #end(vmid: number, state: 'finished' | 'abandoned'): void {
    const copy = this.#find(vmid);
    if (copy) copy.state = state;
  }
}
