/**
 * `npm run dev [-- <command>]`: runs the demo, or another CLI command, and restarts it when a source file changes.
 * Vite rebuilds the dashboard on changes; reload the page to see them.
 */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { build } from 'vite';

const source = join(import.meta.dirname, '..', 'src');
const args = process.argv.length > 2 ? process.argv.slice(2) : ['demo'];
// Vite sets NODE_ENV, which the server must not inherit.
const env = { ...process.env };

const watcher = await build({
  configFile: join(source, 'dashboard', 'vite.config.ts'),
  build: { watch: {} },
});
if (!('on' in watcher)) throw new TypeError('Vite did not start in watch mode');
// The server serves the dashboard only if it exists at startup.
await new Promise<void>((resolve) => {
  watcher.on('event', ({ code }) => {
    if (code === 'END') resolve();
  });
});

const server = spawn(process.execPath, ['--watch', join(source, 'cli', 'main.ts'), ...args], {
  env,
  stdio: 'inherit',
});
process.on('SIGTERM', () => server.kill());
server.on('exit', (code) => process.exit(code ?? 1));
