/**
 * The types and enums of the data model. Both databases have the same models, so the SQLite client's types describe
 * PostgreSQL too. Only the two backends in `src/store/` import a generated client.
 */
export type * from './generated/sqlite/client.ts';
export * from './generated/sqlite/enums.ts';
