import { readBuildSettings } from '../features/builds/index.ts';
import type { FamilyFacts } from '../features/classes/index.ts';
import { familyChannels, readFamilies } from '../features/families/index.ts';

/** What families and builds tell lookups and classes, which import neither. */
export const familyFacts: FamilyFacts = {
  channels: familyChannels,
  listAliases: async (database) =>
    (await readFamilies(database)).flatMap(({ spec }) => Object.values(spec.aliases)),
  readBuildSettings,
};
