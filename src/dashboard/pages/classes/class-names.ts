/** Keeps one owner's classes apart by name. The API accepts equal names, because portals rely on that. */
import { collectPages, send } from '../../live/client.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { fail, succeeded, type Outcome } from '../../live/outcome.ts';

const namesDocument = graphql(`
  query ClassNames($after: String) {
    page: classes(first: 100, after: $after) {
      nodes {
        databaseId
        name
        ownerId
        state
        deletedAt
      }
      pageInfo {
        hasNextPage
        endCursor
      }
    }
  }
`);

type NamedClass = ResultOf<typeof namesDocument>['page']['nodes'][number];

/** A new or renamed class. A new one has no database ID. */
type Candidate = Pick<NamedClass, 'name' | 'ownerId'> & { readonly databaseId?: number };

const foldName = (name: string) => name.trim().normalize().toLowerCase();

/** Returns another class of the same owner that has the name in any letter case, and is not deleted. */
export function findNamesake(candidate: Candidate, classes: readonly NamedClass[]): NamedClass | undefined {
  return classes
    .filter(({ state, deletedAt }) => state !== 'DELETED' && deletedAt === null)
    .filter(({ ownerId, databaseId }) => ownerId === candidate.ownerId && databaseId !== candidate.databaseId)
    .find(({ name }) => foldName(name) === foldName(candidate.name));
}

/** Returns an error for the Name field if the name is taken. */
export async function checkClassName(candidate: Candidate): Promise<Outcome> {
  const { rows } = await collectPages(async (after) => (await send(namesDocument, { after })).page, Infinity);
  const namesake = findNamesake(candidate, rows);
  if (!namesake) return succeeded;
  return fail(
    `A class named “${namesake.name}” already exists. Choose another name, or open that class from Classes.`,
    'name',
  );
}
