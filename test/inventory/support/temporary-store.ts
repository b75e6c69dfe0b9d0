import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Store } from '../../../src/store/store.ts';
import { createTestDatabase, openTestStore } from '../../support/database.ts';

/** Opens a temporary database. `remove` closes and deletes it. */
export async function openTemporaryStore(): Promise<{ store: Store; remove: () => Promise<void> }> {
  const folder = mkdtempSync(join(tmpdir(), 'hub-inventory-'));
  const store = await openTestStore({ url: await createTestDatabase(join(folder, 'hub.db')) });
  const remove = async () => {
    await store.close();
    rmSync(folder, { recursive: true, force: true });
  };
  return { store, remove };
}
