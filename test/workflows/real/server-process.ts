/** The server under test, as a process of `template-hub serve`. */
import { spawn, type ChildProcess } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import manifest from '../../../package.json' with { type: 'json' };
import { describeError, HubError } from '../../../src/lib/hub-error.ts';
import { confirmCommand } from '../../campaigns/fault/support/printed-commands.ts';
import type { Outcome } from '../../cli/support.ts';
import type { VmidRange } from './vmids.ts';

const confinedServer = fileURLToPath(new URL('confined-server.ts', import.meta.url));
/** The heap options that `bin/template-hub.js` gives a server. */
const nodeFlags = manifest.config.nodeFlags.split(' ');
const requestLimitMs = 60_000;
/** A crash breaks the server's connections a moment before its exit is reported. */
const exitGraceMs = 5000;
const shownLogLines = 30;

/** The server inherits only these variables, so that it never gets the settings of a production server. */
const inheritedNames = /^(?:PATH|NODE_COMPILE_CACHE|HTTPS_PROXY|NO_PROXY)$/i;

const responseSchema = z.object({
  data: z.object({ result: z.unknown() }).nullish(),
  errors: z.unknown().optional(),
});

/** A program and the arguments that precede `serve`. */
export type ServerCommand = readonly [program: string, ...args: string[]];

/** Returns the command that runs the checkout, and lets it change only the guests of a range. */
export function buildConfinedCommand({ first, last }: VmidRange): ServerCommand {
  return [process.execPath, ...nodeFlags, confinedServer, String(first), String(last)];
}

export class ServerProcess {
  readonly #folder: string;
  readonly #command: ServerCommand;
  readonly #environment: Readonly<Record<string, string | undefined>>;
  readonly #apiToken = randomBytes(24).toString('hex');
  #child: ChildProcess | undefined;
  /** Resolves when the process has exited, with its exit code and the end of its log. */
  #exitReport: Promise<string> | undefined;
  #url = '';

  /**
   * @param folder - Holds `clusters.json`, and gets the database and the log.
   * @param secrets - Further environment variables.
   */
  constructor(folder: string, command: ServerCommand, secrets: Readonly<Record<string, string>>) {
    this.#folder = folder;
    this.#command = command;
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
    const [program, ...args] = this.#command;
    const child = spawn(program, [...args, 'serve', '--port', '0', '--json'], {
      cwd: this.#folder,
      env: this.#environment,
    });
    const log: string[] = [];
    const exitReport = Promise.withResolvers<string>();
    this.#child = child;
    this.#exitReport = exitReport.promise;
    return new Promise((resolve, reject) => {
      for (const input of [child.stdout, child.stderr])
        createInterface({ input }).on('line', (line) => {
          appendFileSync(join(this.#folder, 'server.log'), `${line}\n`);
          log.push(line);
          const [, url] = /^\{"url": ?"([^"]+)"/.exec(line) ?? [];
          if (url === undefined) return;
          this.#url = url;
          resolve();
        });
      child.on('error', reject);
      child.on('close', () => {
        const report = describeExit(child, log);
        exitReport.resolve(report);
        reject(new HubError('SERVER_FAILED', report));
      });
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
    const isRepeatable = !/^\s*mutation\b/.test(source);
    const { data, errors } = responseSchema.parse(
      await this.#send('/graphql', { body: { query: source }, isRepeatable }),
    );
    if (errors !== undefined) throw new Error(`${source} failed: ${JSON.stringify(errors)}`);
    return shape.parse(data?.result);
  }

  /** Runs a `template-hub` command against the server, and confirms its prompt. */
  runCommand(command: string): Promise<Outcome> {
    return confirmCommand(command, this.#url, { API_TOKEN: this.#apiToken });
  }

  async get<Result>(path: string, shape: z.ZodType<Result>): Promise<Result> {
    return shape.parse(await this.#send(path, { isRepeatable: true }));
  }

  /** A repeatable request gets a second attempt, because the server may have closed an idle connection just then. */
  async #send(
    path: string,
    { body, isRepeatable }: { body?: object; isRepeatable: boolean },
  ): Promise<unknown> {
    const { response, text } = await this.#exchange(path, body)
      .catch((error: unknown) => {
        if (!isRepeatable) throw error;
        return this.#exchange(path, body);
      })
      .catch(async (cause: unknown) => {
        const report = await Promise.race([this.#exitReport, delay(exitGraceMs, undefined, { ref: false })]);
        const message = report ?? `The server runs, but does not answer ${path}: ${describeCauses(cause)}`;
        throw new HubError('SERVER_FAILED', message, { cause });
      });
    if (!response.ok) throw new Error(`${path} failed with ${response.status}: ${text}`);
    return JSON.parse(text);
  }

  async #exchange(path: string, body: object | undefined): Promise<{ response: Response; text: string }> {
    const response = await fetch(new URL(path, this.#url), {
      headers: { authorization: `Bearer ${this.#apiToken}`, 'content-type': 'application/json' },
      signal: AbortSignal.timeout(requestLimitMs),
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    });
    return { response, text: await response.text() };
  }
}

/** `fetch` says only "fetch failed", and keeps the reason in its cause. */
function describeCauses(error: unknown): string {
  const cause = error instanceof Error ? error.cause : undefined;
  return describeError(error) + (cause === undefined ? '' : `: ${describeCauses(cause)}`);
}

function describeExit({ exitCode, signalCode }: ChildProcess, log: readonly string[]): string {
  const ending = signalCode === null ? `exited with code ${exitCode}` : `was ended by ${signalCode}`;
  return [`The server ${ending}. The end of its log:`, ...log.slice(-shownLogLines)].join('\n  ');
}
