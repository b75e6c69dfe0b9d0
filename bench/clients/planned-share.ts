import { parse } from 'graphql';
import { createSchema } from '../../src/graphql/schema/index.ts';
import { createPlanner } from '../../src/graphql/sql/planner/planner.ts';
import { openStore } from '../../src/store/store.ts';
import { fillVariables, type ValueFactory } from './fill-variables.ts';
import type { ClientDocument } from './read-documents.ts';

/** A document and the values of its variables. */
export interface FilledDocument {
  readonly document: ClientDocument;
  readonly factories: Readonly<Record<string, ValueFactory>>;
}

/** Returns the names of the documents that the SQL planner cannot handle. */
export async function listUnplanned(file: string, documents: readonly FilledDocument[]): Promise<string[]> {
  const store = await openStore({ url: `file:${file}` });
  const planner = createPlanner(createSchema(), store);
  const unplanned: string[] = [];
  for (const { document, factories } of documents) {
    const variables = Object(fillVariables(document.variables, factories, 1));
    const request = { document: parse(document.query), variables, store, unlimited: false, now: () => 0 };
    if ((await planner.execute(request)) === undefined) unplanned.push(document.name);
  }
  await store.close();
  return unplanned;
}
