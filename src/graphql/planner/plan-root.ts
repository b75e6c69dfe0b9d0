import type { RootRead } from '../fields/root-read.ts';
import { readPage, type AskedPage, type PageReader } from '../rows/page.ts';
import type { GraphQLSchema } from 'graphql';
import { planArranged } from './plan-arranged.ts';
import { askNode, planNode, type AskedNode } from './plan-node.ts';
import { planPage } from './plan-page.ts';
import { planRows } from './plan-rows.ts';
import type { Asked, RootField, RootPlan } from './root-plan.ts';

/** The arguments of a field, as GraphQL has checked them against its definition. */
export type Arguments = Readonly<Record<string, unknown>>;

/**
 * Reads what a field of Query is asked.
 *
 * @throws {RequestError | LeaveAlone} where the resolver would tell of an error.
 */
export function askRoot(
  read: RootRead,
  args: Arguments,
  { schema, ...reader }: PageReader & { schema: GraphQLSchema },
): Asked {
  switch (read.kind) {
    case 'page':
      return readPage(read.list, args, reader);
    case 'node':
      return askNode(args['id'], schema, reader.target);
    default:
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- GraphQL validated the arguments
      return { form: null, values: read.read(args as never) };
  }
}

/** Plans a field of Query. undefined when it is left alone. */
export function planRoot(read: RootRead, field: RootField): RootPlan | undefined {
  switch (read.kind) {
    case 'page':
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- askRoot returns this type for a page
      return planPage(read, { ...field, asked: field.asked as AskedPage<unknown> });
    case 'node':
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- askRoot returns this type for a node
      return planNode({ ...field, asked: field.asked as AskedNode });
    case 'arranged':
      return planArranged(read, field);
    default:
      return planRows(read, field);
  }
}
