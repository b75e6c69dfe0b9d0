/** Lists the names that other guests must not get. */
import type { Database } from '../../store/database.ts';
import { expandAlias } from '../placements/index.ts';
import { readFamilies } from './repository.ts';

/** Returns the names by which tools can select a template on these nodes, including aliases that have no holder yet. */
export async function readTemplateNames(
  database: Database,
  clusterId: string,
  nodes: readonly { name: string }[],
) {
  const templates = await database.template.findMany({ where: { clusterId, isClassTemplate: false } });
  const aliases = (await readFamilies(database)).flatMap(({ spec }) => Object.values(spec.aliases));
  const expanded = aliases.flatMap((alias) => nodes.map(({ name }) => expandAlias(alias, name)));
  return new Set([...templates.map(({ name }) => name), ...expanded]);
}
