import type { PrismaClient } from '../../prisma/generated/sqlite/client.ts';
import { cutRelations, findCut, hideRelated, type Cutting } from './cut-relations.ts';
import { narrow } from './narrow.ts';
import type { Sight } from './sql/sight.ts';
import type { Store } from './store.ts';

/** Operations of Prisma that read, and the ways in which they are told which rows. */
const readsBy: ReadonlySet<string> = new Set([
  'aggregate',
  'count',
  'findFirst',
  'findFirstOrThrow',
  'findMany',
  'findUnique',
  'findUniqueOrThrow',
  'groupBy',
]);

/** A store for somebody, to be read: statements that are written for it, and Prisma's, find what there is for them. */
export function cutStore(store: Store, sight: Sight): Store {
  const { prisma, queries, tables } = store;
  const cutting = { tables, sight };
  return {
    ...store,
    sight,
    prisma: cutPrisma(prisma, cutting),
    queries: queries && { ...queries, prisma: cutPrisma(queries.prisma, cutting) },
  };
}

function cutPrisma(prisma: PrismaClient, cutting: Cutting): PrismaClient {
  const cut = prisma.$extends({
    query: {
      $allModels: {
        $allOperations: async ({ model, operation, args, query }) => {
          if (!readsBy.has(operation))
            throw new TypeError(`a cut store is only read, not asked for ${operation}`);
          const narrowed = narrow(args, findCut(model, cutting));
          // Who sees every cluster sees all that a relation leads to.
          if (cutting.sight.clusters === null) return query(narrowed);
          return hideRelated(await query(cutRelations(narrowed, model, cutting)), model, cutting);
        },
      },
    },
  });
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- An extended client lacks only `$on`, which is unused.
  return cut as unknown as PrismaClient;
}
