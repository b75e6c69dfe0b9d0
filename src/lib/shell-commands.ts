/** Finds the simple commands in a shell script without running it. Variables and conditions are not evaluated. */
import { posix } from 'node:path';

const hereDocument = /^(.*?)(?<!<)<<-?\s*["'\\]?(\w+)["']?(.*)\n[^]*?^\s*\2$/gm;
/** Function names and `case` patterns look like commands. */
const label = /(?<![\w-])[\w-]+ *\(\)|(?<=\bcase .* in\s+|;;\s*)[^()\n;]+\)/g;
const token = /#.*|[;&|()`\n]|(?:=\([^)]*\)|"(?:\\[^]|[^"\\])*"|'[^']*'|\\.|[^\s;&|()`"'\\])+/g;
/** Keywords and programs that run the rest of their arguments. */
const wrapper =
  /^(?:[!{]|if|then|elif|else|while|until|do|exec|time|sudo|doas|env|nohup|setsid|nice|timeout|systemd-run|busybox)$/;
const shell = /^(?:(?:ba|da|a|z)?sh|su|runuser|source|\.)$/;

/**
 * Lists the commands that a script or an argument list runs, each as its words without quotes. Looks through wrappers
 * such as `sudo` and `sh -c`. For `sh <file>`, the file is the command.
 */
export function listShellCommands(script: string | readonly string[]): string[][] {
  if (typeof script !== 'string') return unwrap(script);
  const text = script
    .replaceAll('\\\n', ' ')
    .replaceAll(hereDocument, (all, before: string, _end, after: string) =>
      /(?:^|[\s/])(?:ba)?sh(?: -\w*)* *$/.test(before) ? all : before + after,
    )
    .replaceAll(label, ';');
  const commands: string[][] = [[]];
  for (const [word] of text.matchAll(token)) {
    if (/^[#;&|()`\n]/.test(word)) commands.push([]);
    else commands.at(-1)?.push(word.replaceAll(/"((?:\\[^]|[^"\\])*)"|'([^']*)'|\\(.)/g, '$1$2$3'));
  }
  return commands.flatMap(unwrap);
}

function unwrap(words: readonly string[]): string[][] {
  const [first, ...rest] = words;
  if (first === undefined) return [];
  const program = posix.basename(first);
  if (/^\w+=/.test(first)) return [[first], ...unwrap(rest)];
  if (program === 'eval') return listShellCommands(rest.join(' '));
  if (program === 'cloud-init-per') return unwrap(rest.slice(2));
  const inline = rest.findIndex((word) => /^-[a-z]*c$/.test(word));
  if (shell.test(program) && inline >= 0) return listShellCommands(rest[inline + 1] ?? '');
  if (!shell.test(program) && !wrapper.test(program)) return [[...words]];
  const start = rest.findIndex(
    (word, index) => !/^[-\d]/.test(word) && !/^-[a-zA-Z]*[ug]$/.test(words[index] ?? ''),
  );
  return start < 0 ? [] : unwrap(rest.slice(start));
}
