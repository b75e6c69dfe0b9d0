/** Which placements someone has asked for. */

/** A source VMID and a target node. */
export interface PlacementKey {
  vmid: number;
  node: string;
}

export interface PlacementScope {
  /** VMIDs of the templates to replicate. Defaults to all templates. */
  vmids?: readonly number[];
  /** Target nodes. Defaults to all nodes. */
  nodes?: readonly string[];
  /** The specific template and node pairs to replicate. Defaults to all pairs. */
  places?: readonly PlacementKey[];
}

/** Returns whether a scope includes a placement. Always true if there is no scope. */
export function isInScope(scope: PlacementScope | undefined, { vmid, node }: PlacementKey): boolean {
  const { vmids, nodes, places } = scope ?? {};
  return (
    (vmids === undefined || vmids.includes(vmid)) &&
    (nodes === undefined || nodes.includes(node)) &&
    (places === undefined || places.some((place) => place.vmid === vmid && place.node === node))
  );
}

export function coversCluster({ vmids, nodes, places }: PlacementScope = {}): boolean {
  return (vmids ?? nodes ?? places) === undefined;
}

/** Lists the VMIDs that a scope names. Undefined if it names none. */
export function listNamedVmids({ vmids, places }: PlacementScope = {}): readonly number[] | undefined {
  return vmids ?? places?.map(({ vmid }) => vmid);
}
