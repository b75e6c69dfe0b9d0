/** Runs the `template-hub` commands that the status prints, with the real CLI. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { json } from 'node:stream/consumers';
import { z } from 'zod';
import { runHubInProcess, type Outcome } from '../../../cli/support.ts';
import type { Installation } from './installation.ts';

const requestSchema = z.object({ query: z.string(), variables: z.record(z.string(), z.unknown()) });

/** Runs a command against a server, and repeats it with `--yes` if it asks for that. */
export async function confirmCommand(
  command: string,
  url: string,
  environment?: Record<string, string>,
): Promise<Outcome> {
  const run = (...flags: string[]) =>
    runHubInProcess([...command.split(' ').slice(1), '--server', url, ...flags], {
      folder: tmpdir(),
      environment,
    });
  const first = await run();
  return first.stderr.includes('--yes') ? run('--yes') : first;
}

/** Serves the installation's GraphQL API on a loopback port while `use` runs. */
export async function withServer<Result>(
  hub: Pick<Installation, 'request'>,
  use: (url: string) => Promise<Result>,
): Promise<Result> {
  const server = createServer((request, response) => {
    json(request)
      .then((body) => hub.request(requestSchema.parse(body)))
      .then(
        (text) => response.end(text),
        (error: unknown) => server.emit('error', error),
      );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    const { port } = z.object({ port: z.int() }).parse(server.address());
    const failure = new Promise<never>((_resolve, reject) => server.on('error', reject));
    return await Promise.race([use(`http://127.0.0.1:${port}`), failure]);
  } finally {
    server.close().closeAllConnections();
  }
}
