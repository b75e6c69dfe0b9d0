/** Tests that the documented roles are sufficient and that the link role is minimal. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import type { WorldInput } from '../../../src/simulator/world/schema.ts';
import type { TestEnvironment } from '../../support/environment/environment.ts';
import { user } from '../replication/support/small-world.ts';
import { listGuests, northToSouth, openSites, pick, readSites } from './support/two-sites.ts';

let environment: TestEnvironment | undefined;
afterEach(async () => {
  await environment?.close();
  environment = undefined;
});

const links = [northToSouth({ templates: pick('debian-12') })];

/** Reads the privileges of a role from the `pveum` command in a document. */
async function readRole(file: string, role: string): Promise<string[]> {
  const text = await readFile(join(import.meta.dirname, '..', '..', '..', file), 'utf8');
  const found = new RegExp(`pveum role add ${role} -privs "([^"]+)"`).exec(text)?.[1];
  return found?.split(' ') ?? [];
}

/** Builds both clusters, granting the link token and Template Hub only the given privileges. */
async function buildWorld(
  linkPrivileges: readonly string[],
  hubPrivileges: readonly string[],
): Promise<WorldInput> {
  const world = await readSites();
  return {
    clusters: world.clusters.map((cluster) => ({
      ...cluster,
      roles: [
        { id: 'Link', privileges: [...linkPrivileges] },
        { id: 'Hub', privileges: [...hubPrivileges] },
      ],
      acl: [
        { path: '/', id: 'link@pve', role: 'Link' },
        { path: '/', id: user, role: 'Hub' },
      ],
    })),
  };
}

test('the documented roles are sufficient for a cross-cluster transfer', async () => {
  const linkPrivileges = await readRole('docs/guides/cross-cluster-replication.md', 'TemplateHubLink');
  const hubPrivileges = await readRole('docs/installation.md', 'TemplateHub');
  expect(linkPrivileges.length).toBeGreaterThan(10);
  environment = await openSites({ links, world: await buildWorld(linkPrivileges, hubPrivileges) });
  await environment.settle(environment.boot());
  expect(listGuests(environment, 'south')).toContainEqual(
    expect.objectContaining({ name: 'debian-12', template: true }),
  );
  await environment.close();

  for (const missing of linkPrivileges) {
    const rest = linkPrivileges.filter((privilege) => privilege !== missing);
    environment = await openSites({ links, world: await buildWorld(rest, hubPrivileges) });
    const before = listGuests(environment, 'north');
    const server = environment.boot();
    await environment.settle(server);
    const [seen] = (server.links && (await environment.drive(server.links.plan({})))) ?? [];
    const line = seen?.plan.lines.find(({ sourceVmid }) => sourceVmid === 9000);
    expect(line?.reason?.message ?? '', missing).toContain(missing);
    expect(listGuests(environment, 'north'), missing).toEqual(before);
    expect(environment.simulator.state().clusters[0]?.counts.clones, missing).toBe(0);
    await environment.close();
  }
  environment = undefined;
});
