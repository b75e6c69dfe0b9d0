import { describeCopies } from '../places/find-tie.ts';
import type { KeptOriginal, PlanInput, PlannedRemoval } from './plan.ts';
import { isRequested } from './want.ts';
import type { World } from './world.ts';

/** Originals that their families give up: those that go now, and those that stay for now. */
export interface PlannedOriginals {
  go: PlannedRemoval[];
  stay: KeptOriginal[];
}

/**
 * Sorts the originals that their families give up. One that was not seen, lies on a node that is not online, or is no
 * original is left alone in silence. What is made of one goes before it.
 */
export function planOriginals({ input, world }: { input: PlanInput; world: World }): PlannedOriginals {
  const planned: PlannedOriginals = { go: [], stay: [] };
  for (const { vmid, goesAt, stays, tags: _tags, ...original } of input.leaving ?? []) {
    const source = world.sources.find((one) => one.vmid === vmid);
    const isOriginal = source?.lineage.role === 'original' && !source.lineage.marked;
    if (!isOriginal || !source.seen || source.name !== original.name) continue;
    const { node, kind: guestKind } = source.seen;
    if (!isRequested(input.request, { source, node })) continue;
    if (!world.nodes.some(({ name, state }) => name === node && state === 'ONLINE')) continue;
    const copies = [...[...world.replicas.values()].flat(), ...world.sources].filter(
      ({ lineage }) => lineage.sourceVmid === vmid,
    );
    const reason = stays ?? (copies.length > 0 ? describeCopies(vmid, copies) : undefined);
    const removal = {
      kind: 'REMOVE',
      guestKind,
      vmid,
      node,
      name: source.name,
      sourceVmid: vmid,
      why: 'RETIRED_ORIGINAL',
      original,
      goesAt,
    } as const;
    if (reason) planned.stay.push({ ...removal, reason });
    else planned.go.push(removal);
  }
  return planned;
}
