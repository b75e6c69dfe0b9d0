import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { groupCommands, parseHostMark, type HostCommand } from '../../domain/host-commands.ts';

/** Renders preformatted text with a Copy button. */
export function Snippet({ text, label }: { text: string; label?: string }) {
  const [isCopied, setCopied] = useState(false);
  const copy = async () => {
    await copyText(text);
    setCopied(true);
    setTimeout(() => setCopied(false), 2000);
  };
  return (
    <div class="snippet">
      <pre tabIndex={0}>{text}</pre>
      <button type="button" onClick={() => void copy()} aria-label={label && `Copy: ${label}`}>
        {isCopied ? 'Copied' : 'Copy'}
      </button>
    </div>
  );
}

/** Renders the commands of an error or a preview, which carry their host in a comment. */
export function Commands({ commands, label }: { commands: readonly string[]; label: string }) {
  return <HostCommands commands={commands.map(parseHostMark)} label={label} />;
}

/** Renders commands under headings that say where they run. */
export function HostCommands({ commands, label }: { commands: readonly HostCommand[]; label: string }) {
  return groupCommands(commands).map(({ heading, lines }) => (
    <div key={`${heading} ${lines[0]}`}>
      <small>{heading}</small>
      <Snippet text={lines.join('\n')} label={label} />
    </div>
  ));
}

/** Copies text. Falls back to `execCommand` because the Clipboard API requires a secure context. */
async function copyText(text: string): Promise<void> {
  if ('clipboard' in navigator) {
    await navigator.clipboard.writeText(text);
    return;
  }
  const area = document.body.appendChild(document.createElement('textarea'));
  area.value = text;
  area.select();
  document.execCommand('copy');
  area.remove();
}

/** Renders the lines of a server message. It may contain outside text, so no part is offered as a command to copy. */
export function Advice({ message }: { message: string }) {
  return (
    <>
      {message.split('\n').map((line) => (
        <p key={line}>{line}</p>
      ))}
    </>
  );
}

/** Folds away a long or technical server message. */
export function Details({ message, children }: { message: string | null; children?: ComponentChildren }) {
  if (message === null && !children) return null;
  return (
    <details class="details">
      <summary>Details</summary>
      {message !== null && <Advice message={message} />}
      {children}
    </details>
  );
}

export function ErrorNotice({ message }: { message: string }) {
  return (
    <div class="notice bad">
      <Advice message={message} />
    </div>
  );
}
