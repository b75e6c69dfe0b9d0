/** Plays an administrator who pastes every `template-hub` command that the status prints, and confirms every prompt. */
import { exitCodes } from '../../../../src/cli/errors.ts';
import { findRemedy, listOfferedCommands, listRemedyCommands } from '../../../support/remedies.ts';
import { listRemovedVmids } from '../../../workflows/support/undo-promise.ts';
import { confirmCommand, withServer } from '../support/printed-commands.ts';
import { findBuild, recordApproval, recordRollback, recordStable } from './model.ts';
import type { Session } from './session.ts';
import type { Problem } from './view.ts';
import { describeSettings, intendedRules } from './world.ts';

/** Matches a command in a message, up to a quotation mark, a parenthesis or the end of the sentence. */
const commandPattern = /\btemplate-hub [a-z].*?(?=[")]|\.?$|\. )/gm;

/** Lists the commands of a remedy that root must run on a node. */
export function listRootCommands(commands: readonly string[]): { command: string; node: string }[] {
  return commands.flatMap((text) => {
    const [command = '', node] = text.split(' # as root on ');
    return node === undefined ? [] : { command, node };
  });
}

/**
 * The campaign deletes originals and edits copies by accident. Its administrator therefore recovers an original or adopts
 * a replica in its place, and never keeps edits. Otherwise, they choose the best remedy that has commands, even if it
 * deletes last copies.
 */
function chooseAnswer(problem: Problem): string[] {
  const keepEdits = problem.code === 'MODIFIED' ? findRemedy(problem, 'adopt') : undefined;
  const remedies = problem.remedies.filter((remedy) => remedy !== keepEdits);
  const wayBack = findRemedy({ remedies }, 'adopt', 'recover');
  return wayBack ? listRemedyCommands(wayBack) : listOfferedCommands({ remedies });
}

/** A remedy can cause a problem with a remedy of its own. */
const rounds = 2;

export async function runRemedies(session: Session): Promise<void> {
  await session.scanIfChanged();
  const done = new Set<string>();
  for (let round = 0; round < rounds; round += 1) {
    const problems = await session.oracle.listProblems();
    const remedies = problems.flatMap(chooseAnswer).filter((text) => text.startsWith('template-hub '));
    const mentions = problems.flatMap(({ message }) => message?.match(commandPattern) ?? []);
    const commands = new Set([...remedies, ...mentions].filter((command) => !done.has(command)));
    if (commands.size === 0) return;
    for (const command of commands) {
      done.add(command);
      const { code, stderr } = (await paste(session, command)) ?? { code: null, stderr: 'declined' };
      session.log?.(`  ${command}: exit code ${code} ${stderr.split('\n')[0]}`);
      // A message may mention a command without its arguments, and `template-hub doctor` cannot use a server.
      if (code === exitCodes.usage && remedies.includes(command) && !stderr.includes("'--server'"))
        throw new Error(`The remedy "${command}" is not a valid command: ${stderr}`);
    }
    await session.scan();
  }
}

/** Pastes the promotions that the status suggests after the database was replaced. */
export async function confirmPromotions(session: Session): Promise<void> {
  if (!session.model.recoveredStable) return;
  await session.scanIfChanged();
  const problems = await session.oracle.listProblems();
  for (const command of problems.find(({ code }) => code === 'PROMOTIONS_UNCONFIRMED')?.commands ?? [])
    session.log?.(`  ${command}: exit code ${(await paste(session, command))?.code}`);
}

/** Runs a command. The administrator tests a suggested version first, and declines one that was never `stable`. */
async function paste(session: Session, command: string) {
  const { model, oracle } = session;
  const [, family, version] = /^template-hub family promote (\S+) (\S+) stable\b/.exec(command) ?? [];
  if (version === undefined) return execute(session, command);
  const image = (await oracle.resolve(version, { clusterId: 'lab' })).guest?.image ?? '';
  if (family !== intendedRules.family || !model.stableHistory.includes(image)) return undefined;
  // The model must know the decision before the resulting work acts on it.
  const { stable, stableInDatabase, recoveredStable, isPromotionWaived } = model;
  recordStable(model, image);
  const outcome = await execute(session, command);
  if (outcome.code !== 0)
    Object.assign(model, { stable, stableInDatabase, recoveredStable, isPromotionWaived });
  return outcome;
}

/** Runs a command with the real CLI, and records what the administrator thereby decided. */
export async function execute(session: Session, command: string) {
  const { model, guests } = session;
  const startedAt = session.clock.now();
  if (command.includes(' approve')) recordApproval(model);
  if (!command.includes('--cluster edge')) session.undo.noteRemoval(listRemovedVmids(command), session.disks);
  const restored = guests.find(
    ({ vmid, clusterId }) => command === `template-hub template discard-edits ${vmid} --cluster ${clusterId}`,
  );
  if (restored) model.restored.add(restored.id);
  const [, original, cluster] = /adopt (\d+) --cluster (\S+) --as-original/.exec(command) ?? [];
  const adopted = guests.find(
    ({ id, vmid, clusterId }) => vmid === Number(original) && clusterId === cluster && !model.adopted.has(id),
  );
  if (adopted) model.adopted.add(adopted.id);
  const [, name, newVmid] = /^template-hub template recover (\S+)(?:.* --vmid (\d+))?/.exec(command) ?? [];
  if (name !== undefined) model.recovering = { name, vmid: newVmid ? Number(newVmid) : undefined };
  const outcome = await withServer(session.hub, async (url) => {
    if (command === 'template-hub family rollback debian stable') {
      // The preview lets the model record the decision before the resulting work acts on it.
      const preview = await confirmCommand(`${command} --dry-run`, url);
      const [, version] = /would point to (\S+) \(was/.exec(preview.stdout) ?? [];
      if (version !== undefined) recordRollback(model, version);
    }
    return confirmCommand(command, url);
  });
  model.recovering = undefined;
  if (adopted && outcome.code !== 0) model.adopted.delete(adopted.id);
  else if (adopted && model.foreign.has(adopted.id)) model.adoptedOriginals.set(adopted.id, startedAt);
  for (const { id, config, image, firewall } of session.guests) {
    // A copy whose settings the command reset in place is intact again.
    const build = id === restored?.id ? findBuild(model, image) : undefined;
    if (build && describeSettings({ config, firewall }) === build.settings) {
      model.edited.delete(id);
      model.restored.delete(id);
    }
    const before = guests.find((guest) => guest.id === id) ?? { config };
    if (model.foreign.has(id) && before.config['description'] !== config['description'])
      model.adopted.add(id);
  }
  return outcome;
}
