/** The server under test, as a process of `template-hub serve`. */
import { spawn, type ChildProcess } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import { HubError } from '../../../src/lib/hub-error.ts';

const program = fileURLToPath(new URL('../../../bin/template-hub.js', import.meta.url));
const exitWithParent = new URL('exit-with-parent.ts', import.meta.url).href;
const requestLimitMs = 60_000;

/** The server inherits only these variables, so that it never gets the settings of a production server. */
const inheritedNames = /^(?:PATH|NODE_COMPILE_CACHE|HTTPS_PROXY|NO_PROXY)$/i;

const responseSchema = z.object({
  data: z.object({ result: z.unknown() }).nullish(),
  errors: z.unknown().optional(),
});

export class ServerProcess {
  readonly #folder: string;
  readonly #environment: Readonly<Record<string, string | undefined>>;
  readonly #apiToken = randomBytes(24).toString('hex');
  #child: ChildProcess | undefined;
  #url = '';

  /**
   * @param folder - Holds `clusters.json`, and gets the database and the log.
   * @param secrets - Further environment variables.
   */
  constructor(folder: string, secrets: Readonly<Record<string, string>>) {
    this.#folder = folder;
    const inherited = Object.entries(process.env).filter(([name]) => inheritedNames.test(name));
    this.#environment = {
      ...Object.fromEntries(inherited),
      ...secrets,
      API_TOKEN: this.#apiToken,
      DASHBOARD: 'false',
    };
  }

  /** Returns once the server listens. @throws {HubError} `SERVER_FAILED` if it exits first. */
  start(): Promise<void> {
    const child = spawn(
      process.execPath,
      ['--import', exitWithParent, program, 'serve', '--port', '0', '--json'],
      {
        cwd: this.#folder,
        env: this.#environment,
      },
    );
    this.#child = child;
    return new Promise((resolve, reject) => {
      for (const input of [child.stdout, child.stderr])
        createInterface({ input }).on('line', (line) => {
          appendFileSync(join(this.#folder, 'server.log'), `${line}\n`);
          const [, url] = /^\{"url": ?"([^"]+)"/.exec(line) ?? [];
          if (url === undefined) return;
          this.#url = url;
          resolve();
        });
      child.on('error', reject);
      child.on('close', (code) =>
        reject(new HubError('SERVER_FAILED', `The server exited with code ${code}.`)),
      );
    });
  }

  /** Sends a signal, and waits until the server has exited. */
  async stop(signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    const child = this.#child;
    if (child?.exitCode !== null || child.signalCode !== null) return;
    child.kill(signal);
    await once(child, 'close');
  }

  /** Executes a GraphQL operation whose only field has the alias `result`. */
  async query<Result>(source: string, shape: z.ZodType<Result>): Promise<Result> {
    const { data, errors } = responseSchema.parse(await this.#send('/graphql', { query: source }));
    if (errors !== undefined) throw new Error(`${source} failed: ${JSON.stringify(errors)}`);
    return shape.parse(data?.result);
  }

  async get<Result>(path: string, shape: z.ZodType<Result>): Promise<Result> {
    return shape.parse(await this.#send(path));
  }

  async #send(path: string, body?: object): Promise<unknown> {
    const response = await fetch(new URL(path, this.#url), {
      headers: { authorization: `Bearer ${this.#apiToken}`, 'content-type': 'application/json' },
      signal: AbortSignal.timeout(requestLimitMs),
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    }).catch((cause: unknown) => {
      throw new HubError('SERVER_FAILED', `The server does not answer ${path}.`, { cause });
    });
    if (!response.ok) throw new Error(`${path} failed with ${response.status}: ${await response.text()}`);
    return response.json();
  }
}
