import { findCliHint } from '../../domain/host-commands.ts';
import { endSentence } from '../../domain/sentence.ts';
import { Advice, Commands } from '../components/snippet.tsx';
import type { FieldError } from '../live/outcome.ts';

/** Scrolls to the errors in a long dialog, whose submit button is visible at any scroll position. */
export function revealInDialog(element: HTMLElement | null): void {
  if (element?.closest('dialog')) element.scrollIntoView({ block: 'nearest' });
}

export function Errors({ errors }: { errors: readonly FieldError[] }) {
  if (errors.length === 0) return null;
  return (
    <div class="notice bad" role="alert" ref={revealInDialog}>
      {errors.map(({ message, field, commands = [] }) => (
        <div key={`${field?.join('.')} ${message}`}>
          {message.includes('\n') ? <Advice message={message} /> : message}
          <ErrorCommands commands={commands} />
        </div>
      ))}
    </div>
  );
}

export function ErrorCommands({ commands }: { commands: readonly string[] }) {
  if (commands.length === 0 || findCliHint(commands)) return null;
  return (
    <details open>
      <summary>An administrator can fix this.</summary>
      <Commands commands={commands} label="commands for a Proxmox node" />
    </details>
  );
}

export function Warnings({ warnings }: { warnings: readonly string[] }) {
  return warnings.map((warning) => (
    <div key={warning} class="notice warn">
      <Advice message={warning.includes('\n') ? warning : endSentence(warning)} />
    </div>
  ));
}
