/** The roles of docs/links.md and README.md: enough, and not more than is needed. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import type { WorldInput } from '../../../src/simulator/world/schema.ts';
import type { Laboratory } from '../replication/support/laboratory.ts';
import { user } from '../replication/support/small-world.ts';
import { listGuests, northToSouth, openSites, pick, readSites } from './support/two-sites.ts';

let laboratory: Laboratory | undefined;
afterEach(async () => {
  await laboratory?.close();
  laboratory = undefined;
});

const links = [northToSouth({ templates: pick('debian-12') })];

/** The privileges of a role as a document has them made. */
async function readRole(file: string, role: string): Promise<string[]> {
  const text = await readFile(join(import.meta.dirname, '..', '..', '..', file), 'utf8');
  const found = new RegExp(`pveum role add ${role} -privs "([^"]+)"`).exec(text)?.[1];
  return found?.split(' ') ?? [];
}

/** Both sites, where the link's token and the hub have these roles and nothing else. */
async function buildWorld(ofLink: readonly string[], ofHub: readonly string[]): Promise<WorldInput> {
  const world = await readSites();
  return {
    clusters: world.clusters.map((cluster) => ({
      ...cluster,
      roles: [
        { id: 'Link', privileges: [...ofLink] },
        { id: 'Hub', privileges: [...ofHub] },
      ],
      acl: [
        { path: '/', id: 'link@pve', role: 'Link' },
        { path: '/', id: user, role: 'Hub' },
      ],
    })),
  };
}

test('the roles of the documents are enough, and each right of the token that is missing is told before a byte is copied', async () => {
  const ofLink = await readRole('docs/links.md', 'TemplateHubLink');
  const ofHub = await readRole('README.md', 'TemplateHub');
  expect(ofLink.length).toBeGreaterThan(10);
  laboratory = await openSites({ links, world: await buildWorld(ofLink, ofHub) });
  await laboratory.settle(laboratory.boot());
  expect(listGuests(laboratory, 'south')).toContainEqual(
    expect.objectContaining({ name: 'debian-12', template: true }),
  );
  await laboratory.close();

  for (const missing of ofLink) {
    const rest = ofLink.filter((privilege) => privilege !== missing);
    laboratory = await openSites({ links, world: await buildWorld(rest, ofHub) });
    const before = listGuests(laboratory, 'north');
    const server = laboratory.boot();
    await laboratory.settle(server);
    const [seen] = (server.links && (await laboratory.drive(server.links.plan({})))) ?? [];
    const line = seen?.plan.lines.find(({ sourceVmid }) => sourceVmid === 9000);
    expect(line?.reason?.message ?? '', missing).toContain(missing);
    expect(listGuests(laboratory, 'north'), missing).toEqual(before);
    expect(laboratory.simulator.state().clusters[0]?.counts.clones, missing).toBe(0);
    await laboratory.close();
  }
  laboratory = undefined;
}, 240_000);
