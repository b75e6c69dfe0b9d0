import { send } from '../../live/client.ts';
import { graphql } from '../../live/graphql.ts';
import type { QuestionOptions } from '../../live/questions.ts';
import { templateFields, type TemplateRow } from '../../live/rows.ts';
import { writeQuestion } from '../../live/write-question.ts';
import { arrangeNodes, patchOriginals, reuseOriginals, type Originals } from './patch-originals.ts';

const originalsDocument = graphql(
  `
    query Originals($first: Int = 100, $after: String) {
      templates(
        first: $first
        after: $after
        orderBy: [{ field: NAME, direction: ASC }]
        where: { isReplica: { eq: false }, isClassTemplate: { eq: false }, state: { ne: MISSING } }
      ) {
        totalCount
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          ...TemplateRow
        }
      }
    }
  `,
  [templateFields],
);

/** The most originals that a page holds; who has more narrows them by the list of all templates. */
const mostOriginals = 1000;

/** Originals that are asked for first: about what is seen at once. Nobody waits for the others. */
const seenAtOnce = 30;

/** All originals with their places, page after page: the first is shown while the next is asked. */
export const originalsQuestion: QuestionOptions<Originals> = {
  kinds: ['templates'],
  ask: askOriginals,
  patch: patchOriginals,
  reuse: reuseOriginals,
  write: () => writeQuestion(originalsDocument, {}),
};

async function askOriginals(tell: (part: Originals) => void): Promise<Originals> {
  const rows: TemplateRow[] = [];
  for (let after: string | null = null; ;) {
    const variables: { after: string | null; first?: number } = after
      ? { after }
      : { after, first: seenAtOnce };
    const { templates } = await send(originalsDocument, variables);
    rows.push(...templates.nodes.map(arrangeNodes));
    const known = { rows, total: templates.totalCount };
    if (!templates.pageInfo.hasNextPage || rows.length >= mostOriginals) return known;
    tell({ ...known, rows: [...rows] });
    after = templates.pageInfo.endCursor;
  }
}
