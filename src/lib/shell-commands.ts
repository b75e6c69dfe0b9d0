/** Finds the simple commands in a shell script without running it. Variables and conditions are not evaluated. */
import { posix } from 'node:path';

const hereDocument = /(?<!<)<<-?\s*["'\\]?(\w+)["']?/;
/** Function names and `case` patterns look like commands. */
const label = /(?<![\w-])[\w-]+ *\(\)|(?<=\bcase .{0,200} in\s{1,100}|;;\s{0,100})[^()\n;]{1,500}\)/g;
const token = /#.*|[;&|()`\n]|(?:=\([^()]*\)|"(?:\\[^]|[^"\\])*"|'[^']*'|\\.|[^\s;&|()`"'\\])+/g;
/** Keywords and programs that run the rest of their arguments. */
const wrapper =
  /^(?:[!{]|if|then|elif|else|while|until|do|exec|time|sudo|doas|env|nohup|setsid|nice|timeout|systemd-run|busybox)$/;
const shell = /^(?:(?:ba|da|a|z)?sh|su|runuser|source|\.)$/;
/** Further words of a command are ignored, because each wrapper copies the rest. */
const maxWords = 500;

/**
 * Lists the commands that a script or an argument list runs, each as its words without quotes. Looks through wrappers
 * such as `sudo` and `sh -c`. For `sh <file>`, the file is the command.
 */
export function listShellCommands(script: string | readonly string[]): string[][] {
  if (typeof script !== 'string') return unwrap(script.slice(0, maxWords));
  const text = dropHereDocuments(script.replaceAll('\\\n', ' ')).replaceAll(label, ';');
  const commands: string[][] = [[]];
  for (const [word] of text.matchAll(token)) {
    if (/^[#;&|()`\n]/.test(word)) commands.push([]);
    else commands.at(-1)?.push(word.replaceAll(/"((?:\\[^]|[^"\\])*)"|'([^']*)'|\\(.)/g, '$1$2$3'));
  }
  return commands.flatMap((words) => unwrap(words.slice(0, maxWords)));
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

/** Removes the here-documents that are data rather than a shell's input. */
function dropHereDocuments(script: string): string {
  const lines = script.split('\n');
  const trimmed = lines.map((line) => line.trimStart());
  const lastIndexes = new Map(trimmed.map((line, index) => [line, index]));
  let end = -1;
  const kept = lines.flatMap((line, index) => {
    if (index <= end) return [];
    const match = hereDocument.exec(line);
    const [operator = '', delimiter = ''] = match ?? [];
    if (!match || (lastIndexes.get(delimiter) ?? 0) <= index) return [line];
    const before = line.slice(0, match.index);
    end = trimmed.indexOf(delimiter, index + 1);
    const isScript = /(?:^|[\s/])(?:ba)?sh(?: -\w*)* *$/.test(before);
    return isScript ? lines.slice(index, end + 1) : [before + line.slice(before.length + operator.length)];
  });
  return kept.join('\n');
}
