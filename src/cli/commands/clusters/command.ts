import type { Command } from 'commander';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import type { CliContext } from '../../context.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { registerPin } from './pin.ts';
import { registerProbe } from './probe.ts';
import { describeClusterNotes, describeClusters, listClusters } from './view.ts';

/** `hub cluster …`: which clusters there are, and how to reach them. */
export function registerCluster(program: Command, surroundings: CliContext): void {
  const group = program.command('cluster').description('which clusters there are, and how to reach them');
  const list = group.command('list').description('the configured clusters as the last scan saw them');
  addApiOptions(list).action(async (options: ApiOptions) => {
    const clusters = await withApi(options, surroundings, listClusters);
    if (options.json) return writeJson(surroundings.stdout, clusters);
    writeBlocks(surroundings, [...describeClusters(clusters), ...describeClusterNotes(clusters)]);
  });
  registerProbe(group, surroundings);
  registerPin(group, surroundings);
}
