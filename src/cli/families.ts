import { graphql, type ResultOf } from './api/graphql.ts';
import type { Block } from './output.ts';
import { makeTable, toMoment } from './output/table.ts';
import { toWords } from './words.ts';

/** What commands ask of a family. */
export const familyFields = graphql(`
  fragment FamilyFields on Family {
    name
    isInFile
    remarks
    channels {
      name
      version
      movedAt
    }
  }
`);

export const familyDocument = graphql(
  `
    query ($name: String!) {
      family(name: $name) {
        ...FamilyFields
        versions {
          name
          state
          readySince
          revokedReason
          clones {
            clusterId
            vmid
            node
            name
            linked
          }
          originals {
            vmid
            clusterId
            node
          }
        }
      }
    }
  `,
  [familyFields],
);

export type FamilyShown = NonNullable<ResultOf<typeof familyDocument>['family']>;

/** Families for people: a table with where their channels point. */
export function describeFamilies(families: readonly Omit<FamilyShown, 'versions'>[]): Block[] {
  if (families.length === 0) return ['There are no families. Make one: hub family save <file>'];
  const rows = families.map(({ name, channels }) => [
    name,
    channels.map((channel) => `${channel.name} ${channel.version ?? '–'}`).join(', '),
  ]);
  return [makeTable(['family', 'channels'], rows)];
}

/** A family for people: its versions, the newest first, with the channels that point to them. */
export function tellFamily({ channels, versions, remarks }: FamilyShown): Block[] {
  if (versions.length === 0) return ['It has no versions yet.', ...remarks];
  const rows = versions.map(({ name, state, readySince, revokedReason, originals }) => [
    name,
    revokedReason === null ? toWords(state) : `${toWords(state)}: ${revokedReason}`,
    toMoment(readySince),
    channels.flatMap((channel) => (channel.version === name ? channel.name : [])).join(', '),
    originals.map(({ vmid, clusterId }) => `${vmid} in ${clusterId}`).join(', '),
  ]);
  return [
    makeTable(['version', 'state', 'ready since', 'channels', 'originals'], rows),
    ...tellClones(versions),
    ...remarks,
  ];
}

/** What still runs on versions that were revoked. */
function tellClones(versions: FamilyShown['versions']): Block[] {
  const rows = versions.flatMap(({ name: version, clones }) =>
    clones.map(({ vmid, name, node, clusterId, linked }) => [
      vmid,
      name,
      `${node} in ${clusterId}`,
      version,
      linked ? 'linked' : 'full, or not told',
    ]),
  );
  if (rows.length === 0) return [];
  return [
    'Cloned from versions that were revoked:',
    makeTable(['vmid', 'name', 'node', 'version', 'clone'], rows),
  ];
}
