import type { Random } from '../../../../src/lib/clock.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import type { StorageKind } from '../sweep/world.ts';

/** What the teacher asks for the students that Template Hub deploys. */
const rosterActions = ['deploy', 'add student', 'reset student', 'reset class'] as const;
export type RosterAction = (typeof rosterActions)[number];

export type Action =
  | RosterAction
  | 'register'
  | 'edit'
  | 'resize'
  | 'rebuild'
  | 'delete copy'
  | 'delete base'
  | 'delete class'
  // A second base has another name, and a VMID below or above that of the first. A late one has its original's name.
  | 'register lower'
  | 'register higher'
  | 'register late'
  | 'delete second base'
  // Each of these causes a problem, and the action after it ends that problem.
  | 'reopen'
  | 'register again'
  | 'use bridge'
  | 'create bridge'
  | 'use GPU'
  | 'allow GPU'
  // Follows the advice about the replicas that a base got before it was registered.
  | 'remove replicas';

export interface Stage {
  action: Action;
  /**
   * What happens during the work that the action causes: the server crashes, or the next stage begins. With `none`, no
   * request fails either, and hours pass instead.
   */
  disruption: 'crash' | 'next stage' | 'none';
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

export function isRosterAction(action: Action): action is RosterAction {
  return rosterActions.some((item) => item === action);
}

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
  const calm = (action: Action): Stage => ({ action, disruption: 'none', atWrite: 0 });
  const shuffle = (episodes: Stage[][]) =>
    episodes
      .map((stages) => ({ stages, position: random() }))
      .toSorted((a, b) => a.position - b.position)
      .flatMap(({ stages }) => stages);
  const portalClasses = [
    either('register', 10),
    ...shuffle([
      [crash('edit', 2)],
      [either('resize', 14)],
      [either('rebuild', 14)],
      [either('delete copy', 5)],
      [calm('delete base'), crash('register', 10)],
      [crash('register late', 12), calm('remove replicas'), calm('delete second base')],
      [calm('reopen'), crash('register again', 12), calm('remove replicas')],
      [crash('use bridge', 2), calm('create bridge')],
      [calm('use GPU'), crash('allow GPU', 2)],
    ]),
    // The first class is deleted during an automatic copy, and the second during the copies of its registration.
    overlap(random() < 0.5 ? 'resize' : 'delete copy'),
    crash('delete class', 6),
    overlap('register'),
    crash('delete class', 6),
  ];
  const deployedClass = [
    calm('register'),
    crash('deploy', 6),
    calm(random() < 0.5 ? 'register lower' : 'register higher'),
    ...shuffle([[crash('add student', 2)], [crash('reset student', 4)], [crash('reset class', 12)]]),
    crash('delete class', 10),
  ];
  return shuffle([portalClasses, deployedClass]);
}
