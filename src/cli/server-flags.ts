/** Makes the commands that the CLI prints reach the server or the database that the user has chosen. */
import { quoteShell } from '../lib/shell.ts';
import { urlContainsSecret } from '../lib/url-redaction.ts';

export interface ServerOptions {
  /** URL of a running server. Without a URL, the command opens the database directly. */
  readonly server?: string;
  /** Whether the API token may be sent over unencrypted HTTP. */
  readonly plainHttp?: boolean;
  readonly database?: string;
  readonly clusters?: string;
}

/** The commands without `--server`. Asking Commander would load every command, so a test compares the two. */
const localCommand =
  /^template-hub (?:backup|cluster (?:pin|probe)|completion|config|db|demo|doctor|import|init|restore|secret|serve|simulator)\b/;

/** Returns a server's URL without the parts that can hold a credential. */
export function formatServer(url: string): string {
  return url.replace(/[?#].*/s, '').replace(/^(\w+:\/\/)?[^/]*@/, '$1');
}

/** Returns whether a command that is only text accepts `--server`. A remedy's step says so in its `host`. */
export function usesApi(command: string): boolean {
  return command.startsWith('template-hub ') && !localCommand.test(command);
}

/** Returns the user's flags that select the installation, each after a space, to append to a command that uses the API. */
export function formatServerFlags({ server, plainHttp, database, clusters }: ServerOptions = {}): string {
  if (server !== undefined)
    return ` --server ${quoteShell(formatServer(server))}${plainHttp ? ' --plain-http' : ''}`;
  const databaseFlag = database && !urlContainsSecret(database) ? ` --database ${quoteShell(database)}` : '';
  return databaseFlag + (clusters ? ` --clusters ${quoteShell(clusters)}` : '');
}

/** A command that starts a line or follows punctuation, up to the next punctuation or comment outside shell quotes. */
const mentionedCommand =
  /(?<=^ *|[:,] |["(])template-hub (?:'[^']*'|\\.|[^'\\])+?(?=[")]|[.,;](?: |$)| +# |$)/g;

/** Adds the user's flags to the commands that an error or a hint mentions. */
export function addServerFlagsToText(text: string, options?: ServerOptions): string {
  return text.replaceAll(mentionedCommand, (command) =>
    usesApi(command) ? command + formatServerFlags(options) : command,
  );
}
