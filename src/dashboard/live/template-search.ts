/** What the text in a search field means for templates. */
import { whereAnyName } from '../../domain/name-search.ts';

/** Returns the number that a text consists of, if it is short enough for a VMID or a database ID. */
export function parseNumber(text: string): number | undefined {
  return /^\d{1,9}$/.test(text.trim()) ? Number(text) : undefined;
}

/** Builds a `TemplateWhere` for a part of a name, or for a VMID. */
export function whereText(text: string) {
  const vmid = parseNumber(text);
  const named = whereAnyName({ contains: text.trim() });
  return vmid === undefined ? named : { OR: [named, { vmid: { eq: vmid } }] };
}
