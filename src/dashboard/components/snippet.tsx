import { useState } from 'preact/hooks';
import { copyTexts as texts } from '../texts/common.ts';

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
      <button type="button" onClick={() => void copy()} aria-label={label && `${texts.copy}: ${label}`}>
        {isCopied ? texts.copied : texts.copy}
      </button>
    </div>
  );
}

/** Copies text. Falls back to `execCommand` because the Clipboard API requires a secure context. */
async function copyText(text: string): Promise<void> {
  if ('clipboard' in navigator) return navigator.clipboard.writeText(text);
  const area = document.body.appendChild(document.createElement('textarea'));
  area.value = text;
  area.select();
  document.execCommand('copy');
  area.remove();
}

/** Renders a server message, with a Copy button for any command it suggests. */
export function Advice({ message }: { message: string }) {
  const command = findCommand(message);
  const isLast = command !== undefined && message.endsWith(command);
  return (
    <>
      <p>{isLast ? message.slice(0, -command.length) : message}</p>
      {command !== undefined && <Snippet text={command} label={command} />}
    </>
  );
}

/** Matches a `hub` command in a server message, up to a closing quote or the end of the clause. */
const command = /\bhub (?:cluster|doctor|replicate|serve|scan|config)\b.*?(?=[,;()"`]|\.\s|$)/;

/** Returns the CLI command suggested in a message, if any. */
export function findCommand(message: string): string | undefined {
  return command.exec(message)?.[0].trim().replace(/\.$/, '');
}
