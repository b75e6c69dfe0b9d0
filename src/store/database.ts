import type { Prisma, PrismaClient } from '../../prisma/types.ts';

/** The query interface shared by the Prisma client and its interactive transactions. */
export type Database = Pick<
  PrismaClient,
  Uncapitalize<Prisma.ModelName> | '$queryRaw' | '$queryRawUnsafe' | '$executeRaw' | '$executeRawUnsafe'
>;
