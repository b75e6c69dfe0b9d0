import { readFileSync } from 'node:fs';
import { onTestFinished } from 'vitest';
import { z } from 'zod';
import { worldSchema } from '../../../src/simulator/world/schema.ts';
import { openNamesakeSite, type SiteOptions } from '../../features/placements/support/namesake-site.ts';
import { executeSql, readReleaseFile } from '../../store/support/release-databases.ts';
import { openTestStore } from '../../support/database.ts';
import { loadRelease } from './load-release.ts';

const stateSchema = z.object({ now: z.number(), world: worldSchema });

interface UpgradeOptions extends Pick<SiteOptions, 'beforeStart' | 'moreEdgeNodes'> {
  /** A further SQL file of the release, which is applied before the upgrade. */
  readonly patch?: 'pause.sql';
}

/** Starts a server on the database and the clusters that a release has left in a namesake site. */
export async function upgradeSite(release: string, { patch, ...options }: UpgradeOptions = {}) {
  const { url, file } = await loadRelease(release);
  if (patch) await executeSql(url, readReleaseFile(release, patch));
  const store = await openTestStore({ url, upgrade: true });
  await store.prisma.$queryRawUnsafe('PRAGMA wal_checkpoint(TRUNCATE)');
  await store.close();
  const state = stateSchema.parse(JSON.parse(readReleaseFile(release, 'sqlite.json')));
  const files = { database: readFileSync(file), backup: Buffer.alloc(0) };
  const site = await openNamesakeSite({ recorded: { ...state, files }, ...options });
  onTestFinished(() => site.hub.close());
  return { site, recordedGuests: state.world.clusters.flatMap(({ guests }) => guests) };
}
