import { Fragment } from 'preact';
import { useState } from 'preact/hooks';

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
  return (
    <>
      {splitAdvice(message).map(({ text, command }) => (
        <Fragment key={text}>
          <p>{text}</p>
          {command !== undefined && <Snippet text={command} label={command} />}
        </Fragment>
      ))}
    </>
  );
}

/** Splits a message into paragraphs. Lines with Proxmox commands belong to the paragraph above them. */
export function splitAdvice(message: string): { text: string; command: string | undefined }[] {
  return message.split(/\n(?!pve(?:um|sm) )/).map((paragraph) => {
    const command = findCommand(paragraph);
    const isLast = command !== undefined && paragraph.endsWith(command);
    return { text: isLast ? paragraph.slice(0, -command.length).trim() : paragraph, command };
  });
}

const commandPatterns = [
  // Proxmox commands on their own lines.
  /(?<=\n)pve(?:um|sm) [^]*/,
  // A `hub` command, up to a closing quote or the end of the clause.
  /\bhub (?:cluster|doctor|family|replicate|serve|scan|config)\b.*?(?=[,;()"`]|\.\s|$)/,
  // Commands that delete staging files.
  /(?<=: )pvesm free \S+(?: && pvesm free \S+)*/,
];

/** Returns the commands suggested in a paragraph, if any. */
export function findCommand(paragraph: string): string | undefined {
  const match = commandPatterns.map((pattern) => pattern.exec(paragraph)).find(Boolean);
  return match?.[0].trim().replace(/\.$/, '');
}
