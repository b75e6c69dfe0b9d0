import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createTempFolder } from '../cli/support.ts';
import { createTestDatabase, openTestStore } from '../support/database.ts';

const listTriggers = {
  sqlite: "SELECT name FROM sqlite_master WHERE type = 'trigger' AND tbl_name = 'invoices'",
  postgresql: "SELECT tgname::text FROM pg_trigger WHERE tgrelid = 'invoices'::regclass",
};

/** Opens a database again after running some statements in it, and lists the triggers of the table `invoices`. */
async function reopenAfter(
  listStatements: (provider: keyof typeof listTriggers) => string[],
): Promise<unknown> {
  const temporary = createTempFolder();
  onTestFinished(() => temporary.remove());
  const url = await createTestDatabase(join(temporary.folder, 'hub.db'));
  const first = await openTestStore({ url });
  for (const statement of ['CREATE TABLE invoices (id INTEGER)', ...listStatements(first.provider)])
    await first.prisma.$executeRawUnsafe(statement);
  await first.close();
  const second = await openTestStore({ url });
  const triggers = await second.prisma.$queryRawUnsafe(listTriggers[second.provider]);
  await second.close();
  return triggers;
}

test("someone else's table gets no trigger", async () => {
  expect(await reopenAfter(() => [])).toEqual([]);
});

test('the trigger that release 0.5 put on such a table is removed', async () => {
  const statements = {
    sqlite: [
      "INSERT INTO write_counts VALUES ('invoices', 0)",
      `CREATE TRIGGER "count_insert_invoices" AFTER INSERT ON "invoices"
        BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'invoices'; END;`,
    ],
    postgresql: [
      'CREATE TRIGGER noted_tables AFTER INSERT ON invoices FOR EACH STATEMENT EXECUTE FUNCTION noted_tables()',
      "COMMENT ON TABLE changed_rows IS 'the definitions of release 0.5'",
    ],
  };
  expect(await reopenAfter((provider) => statements[provider])).toEqual([]);
});
