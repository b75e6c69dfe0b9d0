/** `npm run test:proxmox`: runs the workflows against a cluster at a given address, in real time. */
import { parseArgs } from 'node:util';
import wrapAnsi from 'wrap-ansi';
import { systemClock } from '../../../src/lib/clock.ts';
import { describeError } from '../../../src/lib/hub-error.ts';
import { createProxmoxClient } from '../../../src/proxmox/client.ts';
import { clusterId } from '../support/lab.ts';
import { inspectCluster } from './cluster.ts';
import { revokeToken } from './fixtures.ts';
import { TestRun } from './run.ts';
import { readSettings, usage } from './settings.ts';

const { options, settings } = readInput();

const interruption = new AbortController();
// The handlers stay installed, because npm forwards a Ctrl-C that this process has already received.
for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'])
  process.on(name, () => {
    if (!interruption.signal.aborted) print('Interrupted. Removing what the test has created...');
    interruption.abort();
  });

// The cleanup must go on if the terminal is closed, or if Ctrl-C has ended a program that reads the output.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => interruption.abort());

const { endpoint, token, fingerprint } = settings;
const client = createProxmoxClient({
  connection: { clusterId, ...endpoint, token, tls: { mode: 'fingerprint', sha256: fingerprint } },
  clock: systemClock,
  random: Math.random,
});
try {
  // This comes first, because the rest of a cleanup is refused while one of the nodes is off.
  if (options.cleanup) await revokeToken(client, settings.range);
  const cluster = await inspectCluster(client, settings);
  const run = new TestRun({ settings, cluster, clock: systemClock, signal: interruption.signal, print });
  const selection = { only: options.only, isStorageSuite: options['storage-suite'] };
  if (options.cleanup) await run.cleanUp();
  else process.exitCode = (await run.run(selection)) ? 0 : 1;
} catch (error) {
  print(describeError(error), process.stderr);
  process.exitCode = 1;
} finally {
  client.close();
}

function readInput() {
  try {
    const { values } = parseArgs({
      options: {
        'storage-suite': { type: 'boolean' },
        only: { type: 'string' },
        cleanup: { type: 'boolean' },
        help: { type: 'boolean' },
      },
    });
    if (!values.help) return { options: values, settings: readSettings(process.env) };
    print(usage);
    return process.exit(0);
  } catch (error) {
    print(`${describeError(error)}\n\n${usage}`, process.stderr);
    return process.exit(2);
  }
}

/** On a terminal, breaks long lines between words and indents their continuation. */
function print(text: string, stream: NodeJS.WriteStream = process.stdout): void {
  for (const line of text.split('\n')) {
    const fits = !stream.isTTY || line.length <= stream.columns;
    const [indent = ''] = /^ */.exec(line) ?? [];
    const wrap = () => wrapAnsi(line, stream.columns - indent.length - 4).replaceAll('\n', `\n${indent}    `);
    stream.write(`${fits ? line : indent + wrap()}\n`);
  }
}
