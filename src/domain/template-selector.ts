/** Selects templates by name, tag, pool or VMID, as policies and links do. */
import { matchesAnyGlob } from '../lib/glob.ts';

export interface SelectableTemplate {
  vmid: number;
  name: string;
  tags: readonly string[];
  pool?: string;
  /** The pool that a rebuild without a pool counts as a member of. */
  inheritedPool?: string;
}

/** Names, tags and pools are glob patterns. An empty selector matches nothing. */
interface TemplateSelector {
  names: readonly string[];
  tags: readonly string[];
  pools: readonly string[];
  vmids: readonly number[];
}

/** Returns whether the template matches any criterion of the selector. */
export function matchesSelector(
  selector: TemplateSelector,
  { vmid, name, tags, inheritedPool, pool = inheritedPool }: SelectableTemplate,
): boolean {
  return (
    selector.vmids.includes(vmid) ||
    matchesAnyGlob(selector.names, name) ||
    tags.some((tag) => matchesAnyGlob(selector.tags, tag)) ||
    (pool !== undefined && matchesAnyGlob(selector.pools, pool))
  );
}

/** Returns whether a link's `templates` setting selects a template. */
export function isSelectedByLink(
  { include, exclude }: { include?: TemplateSelector; exclude?: TemplateSelector },
  template: SelectableTemplate,
): boolean {
  if (exclude && matchesSelector(exclude, template)) return false;
  return !include || matchesSelector(include, template);
}
