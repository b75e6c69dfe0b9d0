#!/usr/bin/env node
import { existsSync, readFileSync } from 'node:fs';

await import('./check-node.js').catch((error) => {
  process.stderr.write(`${error.message}\n`);
  process.exit(1);
});

const isServer = process.argv.includes('serve') || process.argv.includes('demo');
if (isServer) applyHeapDefaults();

const source = new URL('../src/cli/main.ts', import.meta.url);
const isCheckout = existsSync(source);
// A server starts rarely, and would hold the cache in memory.
if (!isCheckout && !isServer) {
  const { useCompileCache } = await import('./compile-cache.js');
  useCompileCache(`${import.meta.dirname}/../cache`);
}
await import(isCheckout ? source.href : '../dist/bundle/main.cjs');

/**
 * Restarts Node in place, with the same PID, adding the heap options that the user has not set. They halve the memory
 * of a busy server. A shebang cannot pass them: BusyBox has no `env -S`, and they would override NODE_OPTIONS.
 */
function applyHeapDefaults() {
  // Windows has no execve, and execve would close the IPC channel of a process manager.
  if (process.platform === 'win32' || !process.execve || process.channel) return;
  const { config } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
  const { execPath, execArgv, argv, env } = process;
  const current = [env.NODE_OPTIONS, ...execArgv].join(' ').replaceAll('_', '-');
  const missing = config.nodeFlags.split(' ').filter((flag) => !current.includes(flag.split('=')[0]));
  if (missing.length > 0)
    process.execve(execPath, [execPath, ...missing, ...execArgv, ...argv.slice(1)], env);
}
