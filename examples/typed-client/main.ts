/**
 * Prints the inventory and the replication plan: `node main.ts [server URL [run ID]]`.
 * Set API_TOKEN if the server requires authentication. Run write-types.ts before you type-check this example.
 */
import { createHubClient } from './hub-client.ts';
import { listOriginals, planReplication, watchRun } from './inventory.ts';

const [url = 'http://127.0.0.1:8080', runId] = process.argv.slice(2);
const client = createHubClient({ url, token: process.env['API_TOKEN'] });

for await (const { name, vmid, node, replicas } of listOriginals(client)) {
  const replicaNodes = replicas.map((replica) => replica.node ?? 'unknown').sort();
  printLine(
    `${vmid} ${name} on ${node ?? 'unknown'}${replicaNodes.length > 0 ? ` and ${replicaNodes.join(', ')}` : ''}`,
  );
}

const { plans, userErrors } = await planReplication(client);
for (const { code, message } of userErrors) printLine(`no plan: ${message} (${code})`);
for (const { clusterId, lines } of plans ?? [])
  for (const { sourceName, targetNode, method } of lines)
    printLine(`${clusterId}: ${sourceName} would go to ${targetNode} by ${method ?? 'an unknown method'}`);

if (runId !== undefined) {
  for await (const { replicationRun: run } of watchRun(client, runId))
    printLine(
      run
        ? `${run.status} ${run.stepsDone} of ${run.stepsTotal} ${run.outcome ?? ''}`.trimEnd()
        : 'no such run',
    );
}

function printLine(line: string): void {
  process.stdout.write(`${line}\n`);
}
