/** Applies `UndoPromise` throughout a workflow, whose storages always have room. It sees only the simulator's disks. */
import { HubError } from '../../../src/lib/hub-error.ts';
import type { Lab, TemplateDisk } from './lab.ts';
import { UndoPromise } from './undo-promise.ts';

/** The code of the error that says that a cluster has no copy of a wanted image any more. */
export const imageLost = 'IMAGE_LOST';

export class UndoWatch {
  readonly #lab: Lab;
  readonly #promise: UndoPromise;
  /** The disks at the last check. */
  #disks: readonly TemplateDisk[] = [];

  constructor(lab: Lab) {
    this.#lab = lab;
    this.#promise = new UndoPromise(() => lab.now());
  }

  /** Records that people have deleted an original, or its disk. */
  cover(original: { readonly name: string; readonly label: string }): void {
    this.#compareDisks();
    this.#promise.cover(original);
  }

  /** Records that people are about to remove some templates. */
  noteRemoval(vmids: readonly number[]): void {
    this.#compareDisks();
    this.#promise.noteRemoval(vmids, this.#disks);
  }

  /** Throws an error with the code `imageLost` if an image has gone too early since the last check. */
  async check(): Promise<void> {
    const lab = this.#lab;
    this.#compareDisks();
    if (lab.simulation && lab.isServerRunning())
      await this.#promise.readDates((source, shape) => lab.query(source, shape), this.#disks);
  }

  #compareDisks(): void {
    const before = this.#disks;
    this.#disks = this.#lab.simulation?.listTemplateDisks() ?? [];
    const breach = this.#promise.findBreach(before, this.#disks);
    if (breach !== undefined) throw new HubError(imageLost, `An image is gone, but ${breach}`);
  }
}
