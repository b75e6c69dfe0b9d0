import type { Random } from '../../../../src/lib/clock.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import type { StorageKind } from '../sweep/world.ts';

export type Action =
  | 'register'
  | 'edit'
  | 'resize'
  | 'rebuild'
  | 'delete copy'
  | 'delete base'
  | 'delete class';

export interface Stage {
  action: Action;
  /** What happens during the work that the action causes: the server crashes, or the next stage begins. */
  disruption: 'crash' | 'next stage';
  /** The number of the server's write to Proxmox at which that happens. For `next stage`, the first is a clone. */
  atWrite: number;
}

export interface BaseRun {
  kind: 'bases';
  /** With `shared`, the bases are on local storage, and the class's storage is shared. */
  storage: StorageKind;
  seed: number;
  share: number;
  stages: Stage[];
}

const storages = ['zfs', 'lvmthin', 'directory', 'shared'] as const;

/** Plans runs in which a teacher makes every kind of change to a registered base, in a random order. */
export function planBaseRuns({
  runs,
  seed,
  share,
}: {
  runs: number;
  seed: number;
  share: number;
}): BaseRun[] {
  const random = createRandom(seed);
  return Array.from({ length: runs }, (_, index) => ({
    kind: 'bases',
    storage: storages[index % storages.length] ?? 'zfs',
    seed: seed * 100_000 + index,
    share,
    stages: planStages(random),
  }));
}

function planStages(random: Random): Stage[] {
  const pickWrite = (last: number) => 1 + Math.floor(random() * last);
  const crash = (action: Action, writes: number): Stage => ({
    action,
    disruption: 'crash',
    atWrite: pickWrite(writes),
  });
  // Every copy needs at least three writes.
  const overlap = (action: Action): Stage => ({ action, disruption: 'next stage', atWrite: pickWrite(3) });
  const either = (action: Action, writes: number) =>
    random() < 1 / 3 ? overlap(action) : crash(action, writes);
  const changes = [crash('edit', 2), either('resize', 14), either('rebuild', 14), either('delete copy', 5)]
    .map((stage) => ({ stage, position: random() }))
    .toSorted((a, b) => a.position - b.position)
    .map(({ stage }) => stage);
  return [
    either('register', 10),
    ...changes,
    crash('delete base', 1),
    crash('register', 10),
    // The first class is deleted during an automatic copy, and the second during the copies of its registration.
    overlap(random() < 0.5 ? 'resize' : 'delete copy'),
    crash('delete class', 6),
    overlap('register'),
    crash('delete class', 6),
  ];
}
