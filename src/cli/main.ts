#!/usr/bin/env node
import { createProcessContext } from './context.ts';
import { exitCodes } from './errors.ts';
import { guardOutputs } from './output/writer.ts';
import { runCli } from './program.ts';

const outputs = guardOutputs(process);
const code = await runCli(process.argv.slice(2), createProcessContext());
process.exitCode = outputs.isLost() ? exitCodes.failed : code;
