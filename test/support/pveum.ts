/**
 * Emulates enough of a shell, `pveum` and `pvesm` to run the commands from the documentation and `template-hub doctor` against
 * the API. Unsupported commands throw, so that none is silently ignored.
 */
import { z } from 'zod';
import type { Simulator } from '../../src/simulator/simulator.ts';

/** Sends a request as root@pam. */
export type SendAsRoot = (
  method: string,
  path: string,
  parameters: Record<string, string>,
) => Promise<{ status: number; reason: string; data: unknown }>;

export interface ShellOutcome {
  readonly code: number;
  readonly output: string;
}

interface Command {
  /** Defaults to `pveum`. */
  readonly program?: string;
  readonly usage: readonly string[];
  readonly method: string;
  path(args: readonly string[]): string;
  parameters?(args: readonly string[]): Record<string, string>;
  /** Supported options. An unambiguous prefix is accepted. */
  readonly options?: readonly string[];
  show?(data: unknown): string;
}

const commands: readonly Command[] = [
  {
    usage: ['role', 'add', '<roleid>'],
    method: 'POST',
    path: () => '/access/roles',
    parameters: ([roleid = '']) => ({ roleid }),
    options: ['privs'],
  },
  {
    usage: ['role', 'modify', '<roleid>'],
    method: 'PUT',
    path: ([roleid]) => `/access/roles/${roleid}`,
    options: ['append', 'privs'],
  },
  {
    usage: ['user', 'add', '<userid>'],
    method: 'POST',
    path: () => '/access/users',
    parameters: ([userid = '']) => ({ userid }),
    options: ['password', 'comment'],
  },
  {
    usage: ['user', 'token', 'add', '<userid>', '<tokenid>'],
    method: 'POST',
    path: ([user = '', token]) => `/access/users/${encodeURIComponent(user)}/token/${token}`,
    options: ['privsep', 'comment', 'expire'],
    show: (data) => JSON.stringify(data),
  },
  {
    usage: ['user', 'token', 'modify', '<userid>', '<tokenid>'],
    method: 'PUT',
    path: ([user = '', token]) => `/access/users/${encodeURIComponent(user)}/token/${token}`,
    options: ['privsep'],
  },
  {
    usage: ['user', 'token', 'remove', '<userid>', '<tokenid>'],
    method: 'DELETE',
    path: ([user = '', token]) => `/access/users/${encodeURIComponent(user)}/token/${token}`,
  },
  {
    usage: ['group', 'add', '<groupid>'],
    method: 'POST',
    path: () => '/access/groups',
    parameters: ([groupid = '']) => ({ groupid }),
  },
  {
    usage: ['user', 'modify', '<userid>'],
    method: 'PUT',
    path: ([user = '']) => `/access/users/${encodeURIComponent(user)}`,
    options: ['append', 'groups'],
  },
  {
    usage: ['user', 'permissions', '<userid>'],
    method: 'GET',
    path: () => '/access/permissions',
    parameters: ([userid = '']) => ({ userid }),
    options: ['path'],
    show: showPermissions,
  },
  {
    usage: ['acl', 'modify', '<path>'],
    method: 'PUT',
    path: () => '/access/acl',
    parameters: ([path = '']) => ({ path }),
    options: ['users', 'tokens', 'groups', 'roles', 'propagate'],
  },
  {
    usage: ['acl', 'delete', '<path>'],
    method: 'PUT',
    path: () => '/access/acl',
    parameters: ([path = '']) => ({ path, delete: '1' }),
    options: ['users', 'tokens', 'groups', 'roles'],
  },
  {
    program: 'pvesm',
    usage: ['add', '<type>', '<storage>'],
    method: 'POST',
    path: () => '/storage',
    parameters: ([type = '', storage = '']) => ({ type, storage }),
    options: ['path', 'content'],
  },
  {
    program: 'pvesm',
    usage: ['set', '<storage>'],
    method: 'PUT',
    path: ([storage]) => `/storage/${storage}`,
    options: ['content', 'preallocation'],
  },
];

/** Formats permissions like `pveum user permissions`. */
function showPermissions(data: unknown): string {
  const paths = Object.entries(data ?? {}).flatMap(([path, held]) =>
    Object.entries(held ?? {}).map(([name, below]) => `${path} ${name}${below ? ' (*)' : ''}`),
  );
  return [...paths, "Permissions marked with '(*)' have the 'propagate' flag set."].join('\n');
}

/** Runs the Proxmox commands on a screen, as if they had been pasted into a shell. */
export async function pasteCommands(screen: string, send: SendAsRoot): Promise<ShellOutcome[]> {
  const outcomes: ShellOutcome[] = [];
  for (const [line] of screen.replaceAll(/\\\r?\n/g, '').matchAll(/^ *pve[a-z]+ .*/gm))
    outcomes.push(await runShell(line, send));
  return outcomes;
}

/** Runs a shell line. Supports `||`, `$(…)`, and pipes into `grep` and `tr`. */
export async function runShell(line: string, send: SendAsRoot): Promise<ShellOutcome> {
  let outcome: ShellOutcome = { code: 1, output: '' };
  for (const alternative of splitOutside(await substitute(line, send), '||')) {
    outcome = await runPipe(alternative, send);
    if (outcome.code === 0) return outcome;
  }
  return outcome;
}

/** Replaces each `$(…)` with the output of its command. */
async function substitute(line: string, send: SendAsRoot): Promise<string> {
  const parts = line.split(/\$\(((?:'[^']*'|[^'()])*)\)/);
  const texts = parts.map(async (part, index) =>
    index % 2 === 0 ? part : (await runPipe(part, send)).output,
  );
  return (await Promise.all(texts)).join('');
}

async function runPipe(text: string, send: SendAsRoot): Promise<ShellOutcome> {
  const [first = '', ...filters] = splitOutside(text, '|');
  let outcome = await runCommand(splitArguments(first.replace(' 2>/dev/null', '')), send);
  for (const filter of filters) outcome = runFilter(splitArguments(filter), outcome.output);
  return outcome;
}

function runFilter(args: readonly string[], input: string): ShellOutcome {
  const [name, first, second = ''] = args;
  if (name === 'tr' && first === '\\n' && second === ' ')
    return { code: 0, output: input.replaceAll('\n', ' ') };
  if (name === 'grep' && (first === '-qE' || first === '-qF')) {
    const isFound = first === '-qF' ? input.includes(second) : new RegExp(second, 'm').test(input);
    return { code: isFound ? 0 : 1, output: '' };
  }
  if (name !== 'grep' || (first !== '-E' && first !== '-oE'))
    throw new Error(`no such filter: ${args.join(' ')}`);
  const found = input.split('\n').flatMap((line) => {
    if (first === '-E') return new RegExp(second).test(line) ? [line] : [];
    return [...line.matchAll(new RegExp(second, 'g'))].map(([match]) => match);
  });
  return { code: found.length > 0 ? 0 : 1, output: found.map((line) => `${line}\n`).join('') };
}

async function runCommand([program, ...args]: readonly string[], send: SendAsRoot): Promise<ShellOutcome> {
  const command = commands.find(({ usage }) =>
    usage.every((word, index) => (word.startsWith('<') ? args[index] !== undefined : word === args[index])),
  );
  if (!command || program !== (command.program ?? 'pveum'))
    throw new Error(`no such command: ${program} ${args.join(' ')}`);
  const { usage, method, path, parameters, options = [], show } = command;
  const provided = usage.flatMap((word, index) => (word.startsWith('<') ? [args[index] ?? ''] : []));
  const sent = { ...parameters?.(provided), ...readOptions(args.slice(usage.length), options) };
  const { status, reason, data } = await send(method, path(provided), sent);
  return status === 200 ? { code: 0, output: show?.(data) ?? '' } : { code: 255, output: reason };
}

/** Parses `-name` and `--name` options. An option without a value is set to `1`. */
function readOptions(args: readonly string[], supported: readonly string[]): Record<string, string> {
  const found: Record<string, string> = {};
  for (let index = 0; index < args.length; index += 1) {
    const name = /^--?([a-z]+)$/.exec(args[index] ?? '')?.[1];
    const matches = supported.filter((option) => name !== undefined && option.startsWith(name));
    const [option] = matches;
    if (option === undefined || matches.length > 1) throw new Error(`no such option: ${args[index]}`);
    const value = args[index + 1];
    const hasValue = value !== undefined && !value.startsWith('-');
    found[option] = hasValue ? value : '1';
    if (hasValue) index += 1;
  }
  // Lists need no conversion, because the API accepts both commas and spaces.
  return found;
}

/** Splits a line at unquoted separators. */
function splitOutside(line: string, separator: '|' | '||'): string[] {
  const parts = [''];
  for (const token of line.match(/'[^']*'|"[^"]*"|\|\||\||[^'"|]+/g) ?? []) {
    if (token === separator) parts.push('');
    else parts[parts.length - 1] += token;
  }
  return parts;
}

/** Splits a command into arguments, removing quotes and comments. */
function splitArguments(text: string): string[] {
  const args: string[] = [];
  for (const [word] of text.trim().matchAll(/#.*$|(?:'[^']*'|"[^"]*"|[^\s'"#]+)+/g)) {
    if (!word.startsWith('#')) args.push(word.replaceAll(/'([^']*)'|"([^"]*)"/g, '$1$2'));
  }
  return args;
}

/** Logs in as root and returns a function that sends `pveum` requests. */
export async function logIn(
  { simulator }: { simulator: Simulator },
  username = 'root@pam',
): Promise<SendAsRoot> {
  const send = async (method: string, path: string, body: string | undefined, headers = {}) => {
    const text = { method, path: `/api2/json${path}`, headers, body };
    const response = await simulator.handle(text);
    const { data } = z.looseObject({ data: z.unknown() }).parse(JSON.parse(response.body || '{}'));
    return { status: response.status, reason: response.reason, data };
  };
  const login = new URLSearchParams({ username, password: 'secret' });
  const { data } = await send('POST', '/access/ticket', String(login));
  const ticket = z.object({ ticket: z.string(), CSRFPreventionToken: z.string() }).parse(data);
  const headers = {
    cookie: `PVEAuthCookie=${ticket.ticket}`,
    csrfpreventiontoken: ticket.CSRFPreventionToken,
  };
  return (method, path, parameters) => {
    const form = String(new URLSearchParams(parameters));
    return method === 'GET'
      ? send(method, `${path}?${form}`, undefined, headers)
      : send(method, path, form, headers);
  };
}
