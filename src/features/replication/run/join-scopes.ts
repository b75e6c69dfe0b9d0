import type { Place } from '../plan/plan.ts';

/** What a request is about: templates and nodes, or single places; nothing given = everything. */
export interface Scope {
  readonly vmids?: readonly number[];
  readonly nodes?: readonly string[];
  readonly places?: readonly Place[];
}

/**
 * The smallest scope that covers both; whoever asks for everything gets everything. undefined where it would cover places
 * that nobody asked for: single places do not go together with lists of templates and nodes.
 */
export function joinScopes(a: Scope, b: Scope): Scope | undefined {
  if (isEverything(a) || isEverything(b)) return {};
  if (a.places && b.places) return { places: joinPlaces(a.places, b.places) };
  if (a.places || b.places) return undefined;
  return { vmids: joinLists(a.vmids, b.vmids), nodes: joinLists(a.nodes, b.nodes) };
}

function isEverything({ vmids, nodes, places }: Scope): boolean {
  return vmids === undefined && nodes === undefined && places === undefined;
}

function joinPlaces(a: readonly Place[], b: readonly Place[]): Place[] {
  return [...new Map([...a, ...b].map((place) => [`${place.vmid} ${place.node}`, place])).values()];
}

function joinLists<Item>(a: readonly Item[] | undefined, b: readonly Item[] | undefined): Item[] | undefined {
  return a === undefined || b === undefined ? undefined : [...new Set([...a, ...b])];
}
