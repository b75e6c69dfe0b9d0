/** An administrator who reads the status, pastes the commands of its remedies and confirms their prompts. */
import { z } from 'zod';
import { listShellCommands } from '../../../../src/lib/shell-commands.ts';
import { pasteCommands } from '../../../support/pveum.ts';
import { splitGuard } from '../../../support/remedies.ts';
import { listRootCommands } from '../people/remedies.ts';
import { findError } from '../shapes/recipe.ts';
import { readJson } from '../shapes/run.ts';
import type { Log, Site } from '../shapes/site.ts';
import { passesGuard, runCommand } from '../support/administrator.ts';
import { describeProblem, problemSchema, type Problem } from './findings.ts';
import { clusterId } from './lab.ts';
import { environment } from './server.ts';

/** Returns the warnings and errors. */
export async function readAlarms(site: Site, log: Log): Promise<Problem[]> {
  const problems = await readJson(site, ['status'], z.array(problemSchema));
  for (const problem of problems) log(`status: ${describeProblem(problem)}`);
  return problems.filter(({ severity }) => severity !== 'INFO');
}

/** A command may fail. What counts is whether its problem ends. */
export async function paste(site: Site, command: string, log: Log): Promise<void> {
  const [[program, ...args] = []] = listShellCommands(command);
  if (program === 'template-hub') {
    const { code, stderr } = await site.hub(args, environment);
    if (code !== 0 && stderr.includes('--yes')) await site.hub([...args, '--yes'], environment);
    return;
  }
  log(`# ${command}`);
  const { simulator } = site;
  const access = { cluster: clusterId, control: simulator.control, state: () => simulator.state() };
  const [repair] = listRootCommands([command]).filter((item) => /qm unlock |pvesm free /.test(item.command));
  if (repair) {
    // Only root on the node can remove what a killed task has left.
    await runCommand(access, repair.command, repair.node);
    return;
  }
  const { guard, rest } = splitGuard(command);
  if (guard && !passesGuard(access, guard)) return;
  const send = await site.logIn(clusterId);
  const [, vmid, node] = /^qm destroy (\d+).* # as root on (\S+)$/.exec(rest) ?? [];
  if (vmid !== undefined)
    log((await findError(site, send, await send('DELETE', `/nodes/${node}/qemu/${vmid}`, {}))) ?? 'OK');
  else if ((await pasteCommands(command, send)).length === 0)
    throw new Error(`The campaign cannot run the remedy "${command}"`);
}
