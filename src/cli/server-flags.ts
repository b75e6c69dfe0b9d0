/** Makes the commands that the CLI prints reach the server that the user has chosen. */
import { quoteShell } from '../lib/shell.ts';

export interface ServerOptions {
  /** URL of a running server. Without a URL, the command opens the database directly. */
  readonly server?: string;
  /** Whether the API token may be sent over unencrypted HTTP. */
  readonly plainHttp?: boolean;
}

/** The commands without `--server`. Asking Commander would load every command, so a test compares the two. */
const localCommand =
  /^template-hub (?:backup|cluster (?:pin|probe)|completion|config|db|demo|doctor|import|init|restore|secret|serve|simulator)\b/;

/** Returns a server's URL without the parts that can hold a credential. */
export function formatServer(url: string): string {
  return url.replace(/[?#].*/s, '').replace(/^(\w+:\/\/)?[^/]*@/, '$1');
}

/** Adds the user's `--server` and `--plain-http` to one command, if it accepts them. */
export function addServerFlags(command: string, { server, plainHttp }: ServerOptions = {}): string {
  if (server === undefined || !command.startsWith('template-hub ') || localCommand.test(command))
    return command;
  const flags = ` --server ${quoteShell(formatServer(server))}${plainHttp ? ' --plain-http' : ''}`;
  // The flags go before a comment.
  return command.replace(/(?: +# [^']*)?$/, (comment) => flags + comment);
}

/** A command that starts a line or follows punctuation, up to the next punctuation outside shell quotes. */
const mentionedCommand = /(?<=^ *|[:,] |["(])template-hub (?:'[^']*'|\\.|[^'\\])+?(?=[")]|[.,;](?: |$)|$)/g;

/** Applies `addServerFlags` to the commands that a line of text mentions. */
export function addServerFlagsToText(text: string, options?: ServerOptions): string {
  return text.replaceAll(mentionedCommand, (command) => addServerFlags(command, options));
}
