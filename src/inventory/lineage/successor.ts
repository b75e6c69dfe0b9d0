/** The properties that decide whether one template succeeds another. */
export interface TemplateIdentity {
  readonly vmid: number;
  readonly name: string;
  readonly tags: readonly string[];
  readonly pool?: string | undefined;
  /** The cluster whose families apply. Defaults to the cluster that the `FamilyLookup` was created for. */
  readonly clusterId?: string;
}

/** Returns the name of the family in which a template has a valid version, if any. */
export type FamilyLookup = (template: TemplateIdentity) => string | undefined;

/** Checks whether `next` may replace the copies of `previous`. Sharing a VMID is not enough, because VMIDs are reused. */
export function isSuccessor(
  previous: TemplateIdentity,
  next: TemplateIdentity,
  findFamily?: FamilyLookup,
): boolean {
  if (previous.name === next.name) return true;
  const family = findFamily?.(previous);
  return family !== undefined && family === findFamily?.(next);
}
