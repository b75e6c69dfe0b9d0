import { afterAll, expect, it } from 'vitest';
import { openStore } from '../../src/store/store.ts';
import { createTempFolder, runHub } from './support.ts';

const temp = createTempFolder();
afterAll(() => temp.remove());

const hook = `import { registerHooks } from 'node:module';
  registerHooks({ load: (url, context, next) => (console.error(url), next(url, context)) });`;

/** Runs a command and returns the URLs of the files that it loads. */
async function listModules(...args: string[]): Promise<string[]> {
  const NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(hook)}`;
  const environment = { NODE_OPTIONS, DATABASE_URL: 'file:hub.db' };
  const { code, stderr } = await runHub(args, { folder: temp.folder, environment });
  expect(code).toBe(0);
  return stderr.split('\n').filter((line) => line.startsWith('file:'));
}

it.each(['--version', '--help'])('%s loads no command and no library but Commander', async (flag) => {
  const modules = await listModules(flag);
  expect(modules).toContainEqual(expect.stringContaining('/commander/'));
  expect(modules.filter((url) => /node_modules\/(?!commander\/)|cli\/commands\/(?!index)/.test(url))).toEqual(
    [],
  );
});

it('a class command without a roster loads no library for roster files', async () => {
  const modules = await listModules('class', 'create', '--help');
  expect(modules).toContainEqual(expect.stringContaining('/roster-file/read.ts'));
  expect(modules.filter((url) => /node_modules\/(fflate|hucre)\//.test(url))).toEqual([]);
});

it('template list loads no server, mutations, HTTP client or PostgreSQL driver', async () => {
  await (await openStore({ url: 'file:hub.db', folder: temp.folder })).close();
  const modules = await listModules('template', 'list');
  expect(modules).toContainEqual(expect.stringContaining('/commands/templates.ts'));
  const unneeded =
    /\/src\/(app|server|simulator)\/|mutations\.ts|node_modules\/(fastify|got|log-update|openpgp|pg|pino)\//;
  expect(modules.filter((url) => unneeded.test(url))).toEqual([]);
});
