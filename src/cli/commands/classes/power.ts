import type { Command } from 'commander';
import { mutate } from '../../api/client.ts';
import type { ApiOptions } from '../../api/connection.ts';
import { graphql, mutation, type ResultOf } from '../../api/graphql.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed } from '../../errors.ts';
import { formatState, pluralize } from '../../output/format.ts';
import { createTable } from '../../output/table.ts';
import { writeBlocks, writeJson, type Block } from '../../output/writer.ts';
import { addClassCommand, collectNumbers, withClass } from './arguments.ts';

const powerDocument = graphql(
  mutation('setClassPower', 'results { machine { number name vmid } outcome message }'),
);

const actions = [
  ['START', 'start the VMs of a class'],
  ['SHUTDOWN', 'shut down the VMs of a class gracefully'],
  ['STOP', 'power off the VMs of a class; unsaved data is lost'],
] as const;

/** Registers `template-hub class start`, `shutdown` and `stop`. */
export function registerClassPower(group: Command, context: CliContext): void {
  for (const [action, description] of actions)
    addClassCommand(group, action.toLowerCase(), description)
      .argument('[number...]', 'student numbers (default: all VMs)', collectNumbers)
      .option('--teacher', 'select the teacher VM')
      .option('--no-teacher', 'exclude the teacher VM')
      .action(async (reference: string, selected: number[], options: ApiOptions & { teacher?: boolean }) => {
        const numbers = selected.length > 0 ? selected : undefined;
        const payload = await withClass(reference, options, context, (api, classId) =>
          mutate(api, powerDocument, { classId, action, numbers, teacher: options.teacher }),
        );
        if (options.json) writeJson(context.stdout, payload.results);
        else writeBlocks(context, [describeResults(payload)]);
        const failed = payload.results.filter(({ outcome }) => outcome === 'FAILED').length;
        if (failed > 0)
          throw new CommandFailed(
            'PROXMOX_FAILURE',
            `The ${action.toLowerCase()} of ${pluralize(failed, 'VM')} failed.`,
          );
      });
}

function describeResults({ results }: ResultOf<typeof powerDocument>['payload']): Block {
  if (results.length === 0)
    return 'The class has no matching VMs. Create the VMs with: template-hub class deploy';
  return createTable(
    ['n', 'name', 'vmid', 'result', 'cause'],
    results.map(({ machine, outcome, message }) => [
      machine.number,
      machine.name,
      machine.vmid,
      formatState(outcome),
      message,
    ]),
  );
}
