#!/usr/bin/env node
import { exitCodes } from './errors.ts';
import { guardOutputs } from './output/writer.ts';
import { runCli } from './program.ts';
import { createProcessContext } from './context.ts';

const outputs = guardOutputs(process);
const code = await runCli(process.argv.slice(2), createProcessContext());
process.exitCode = outputs.isLost() ? exitCodes.failed : code;
