import { Argument, type Command } from 'commander';
import type { CliContext } from '../context.ts';
import { listVisibleCommands } from '../help.ts';

export function registerCompletion(command: Command, { stdout }: CliContext): void {
  command
    .addArgument(new Argument('<shell>', 'shell name').choices(['bash', 'zsh']))
    .addHelpText('after', '\nExample, in ~/.bashrc:\n  eval "$(template-hub completion bash)"\n')
    .action((shell: string) => {
      const words = listCompletions(command.parent ?? command);
      const prelude = shell === 'zsh' ? 'autoload -U +X bashcompinit && bashcompinit\n' : '';
      stdout.write(`${prelude}${renderBashScript(words)}\n`);
    });
}

/** Maps each command path to its subcommands and options. */
function listCompletions(command: Command, path = ''): Map<string, string[]> {
  const options = command.options.flatMap((option) => option.long ?? []);
  const commands = listVisibleCommands(command);
  const own = [...commands.map((sub) => sub.name()), ...options, '--help'];
  const below = commands.flatMap((sub) => [...listCompletions(sub, `${path} ${sub.name()}`)]);
  return new Map([[path.trim(), own], ...below]);
}

function renderBashScript(words: ReadonlyMap<string, readonly string[]>): string {
  const cases = [...words].map(([path, next]) => `    '${path}') words='${next.join(' ')}' ;;`);
  return `_template_hub() {
  local path='' word words=''
  for word in "\${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    [[ "$word" == -* ]] && continue
    path="\${path:+$path }$word"
  done
  case "$path" in
${cases.join('\n')}
    *) return ;;
  esac
  COMPREPLY=($(compgen -W "$words" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F _template_hub template-hub`;
}
