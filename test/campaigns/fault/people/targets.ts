/** Selects what an action applies to. */
import { rank } from './model.ts';
import type { Session } from './session.ts';
import type { Guest } from './world.ts';

/** `choice` selects the action's target. An action without a target does nothing, so every sequence is valid. */
export type Action = (session: Session, choice: number) => Promise<void>;

export function choose<Target>(
  list: (session: Session) => readonly Target[],
  act: (session: Session, target: Target) => Promise<void>,
): Action {
  return async (session, choice) => {
    const targets = list(session);
    const target = targets[choice % targets.length];
    if (target !== undefined) await act(session, target);
  };
}

export function listOriginals({ oracle }: Session) {
  return oracle.listOriginals();
}

export function listMembers({ oracle }: Session) {
  return oracle.listOriginals().filter(({ build }) => rank(build) > 0);
}

export function listCopies({ copies }: Session): Guest[] {
  return copies;
}

export function nextName({ model }: Session): string {
  return `debian-${Math.max(0, ...model.builds.map(rank)) + 1}.0.0`;
}

export function otherNode({ clusterId, node }: Guest) {
  return { clusterId, node: node === 'pve1' ? 'pve2' : 'pve1' };
}
