import { parse } from 'graphql';
import { createSchema } from '../../src/graphql/schema/index.ts';
import { createPlanner } from '../../src/graphql/sql/planner/planner.ts';
import { openStore } from '../../src/store/store.ts';
import { fillVariables, type ValueFactory } from './fill-variables.ts';
import type { ClientDocument } from './read-documents.ts';

/** A document and the values of its variables. */
export interface FilledDocument {
  readonly document: ClientDocument;
  readonly known: Readonly<Record<string, ValueFactory>>;
}

/** The names of the documents that the planner leaves alone. */
export async function listUnplanned(file: string, documents: readonly FilledDocument[]): Promise<string[]> {
  const store = await openStore({ url: `file:${file}` });
  const planner = createPlanner(createSchema(), store);
  const left: string[] = [];
  for (const { document, known } of documents) {
    const variables = Object(fillVariables(document.variables, known, 1));
    const request = { document: parse(document.query), variables, store, unlimited: false, now: () => 0 };
    if ((await planner.execute(request)) === undefined) left.push(document.name);
  }
  await store.close();
  return left;
}
