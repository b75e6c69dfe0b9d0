import type PrismaTypes from '../../prisma/generated/pothos/types.ts';

/** A table, by Prisma's name; with `/still` behind it where its progress is not read. */
export type Model = keyof PrismaTypes | `${'ReplicationRun' | 'ReplicationStep'}/still`;

declare module 'graphql' {
  interface GraphQLObjectTypeExtensions {
    /** The Prisma model behind the type, for the SQL planner and for invalidating the response cache. */
    model?: keyof PrismaTypes;
  }
}

/**
 * Names the tables that a field reads besides those of the rows that it answers, for its `extensions`: an answer with the
 * field grows old by writes to them, too. A test holds it against what is really read.
 */
export function alsoReads(...models: readonly Model[]): { readonly reads: readonly Model[] } {
  return { reads: models };
}
