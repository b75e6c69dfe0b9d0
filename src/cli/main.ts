#!/usr/bin/env node
import { createProcessContext } from './context.ts';
import { exitCodes } from './errors.ts';
import { guardOutputs } from './output/streams.ts';
import { runCli } from './program.ts';

// The bundle is CommonJS, which has no top-level await.
void main();

async function main(): Promise<void> {
  const outputs = guardOutputs(process);
  const code = await runCli(process.argv.slice(2), createProcessContext());
  process.exitCode = outputs.isLost() ? exitCodes.failed : code;
}
