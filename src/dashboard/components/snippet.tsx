import { useState } from 'preact/hooks';
import { copyTexts as texts } from '../texts/common.ts';

/** A command or text with a button that copies it. */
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

/** The clipboard is there on safe origins only; elsewhere a selection does it. */
async function copyText(text: string): Promise<void> {
  if ('clipboard' in navigator) return navigator.clipboard.writeText(text);
  const area = document.body.appendChild(document.createElement('textarea'));
  area.value = text;
  area.select();
  document.execCommand('copy');
  area.remove();
}

/** What is wrong or waited for, in the server's words; a command that they name can be copied. */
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

/** Commands of the command line that the server's messages name, up to the end of their part of the sentence. */
const command = /\bhub (?:cluster|doctor|replicate|serve|scan|config)\b[^,;()]*/;

/** The command that a message says to run; undefined where it names none. */
export function findCommand(message: string): string | undefined {
  return command.exec(message)?.[0].trim().replace(/\.$/, '');
}
