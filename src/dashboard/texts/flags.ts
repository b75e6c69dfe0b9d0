/** The server writes one message for all clients. Dialogs have controls, so they omit the parts that are meant for the CLI. */

/** "Specify that the list has a heading row (--header)." */
const flagInParentheses = / \(--[a-z-]+\)/g;
/** "It is copied only on request: template-hub replicate run --vmid 100" */
const finalCommand = /: template-hub .* --[a-z].*/;
/** "To try now, run", which says nothing without its command. */
const introduction = /\b(?:run|with)$/;

/** Removes the flags of `template-hub` from a message. Proxmox commands stay, because no control replaces them. */
export function omitFlags(message: string): string {
  return message
    .replaceAll(flagInParentheses, '')
    .split(/(?<=\.) /)
    .flatMap(omitCommand)
    .join(' ');
}

function omitCommand(sentence: string): string[] {
  const rest = sentence.replace(finalCommand, '');
  if (rest === sentence) return [sentence];
  return introduction.test(rest) ? [] : [`${rest}.`];
}
