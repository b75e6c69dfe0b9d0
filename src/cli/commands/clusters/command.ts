import type { Command } from 'commander';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import type { CliContext } from '../../context.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { registerForget } from './forget.ts';
import { registerPin } from './pin.ts';
import { registerProbe } from './probe.ts';
import { describeClusterNotes, describeClusters, listClusters } from './view.ts';

export function registerCluster(group: Command, context: CliContext): void {
  const list = group.command('list').description('list clusters as of their last scan');
  addApiOptions(list).action(async (options: ApiOptions) => {
    const clusters = await withApi(options, context, listClusters);
    if (options.json) writeJson(context.stdout, clusters);
    else writeBlocks(context, [...describeClusters(clusters), ...describeClusterNotes(clusters)]);
  });
  registerProbe(group, context);
  registerPin(group, context);
  registerForget(group, context);
}
