import type * as Library from '../../../src/index.ts';
import type { Subjects } from '../shape.ts';

/** A program that returns JSON with content. It runs in another process, and must not use its outer scope. */
export type LibraryCase = (library: typeof Library, subjects: Subjects) => Promise<unknown>;

/** The uses of the library by name, as in docs/reference/library.md. */
export const programs: Readonly<Record<string, LibraryCase>> = {
  'templates of a node': async ({ openStore }, { node }) => {
    const store = await openStore({ url: 'file:hub.db' });
    const templates = await store.prisma.template.findMany({ where: { node, state: { not: 'MISSING' } } });
    await store.close();
    return templates.map(({ vmid }) => vmid);
  },
  'embedded server': async ({ createSilentLogger, createTemplateHub, loadConfig }) => {
    const config = loadConfig({ environment: { ...process.env, PORT: '0', OFFLINE: 'true' } });
    const hub = await createTemplateHub({ config, logger: createSilentLogger() });
    const { url } = await hub.start();
    const headers = { authorization: `Bearer ${process.env['API_TOKEN']}` };
    const response = await fetch(`${url}/api/templates/stats`, { headers });
    const stats = response.ok ? await response.text() : null;
    await hub.stop();
    return stats;
  },
};
