/** Reads a problem's advice as the API and `status --json` give it. */
import { z } from 'zod';

/** The GraphQL selection for `adviceSchema`. */
export const adviceFields = `code summary commands clusterId
  remedies { label caution isDestructive deletesLastCopies steps { command node clusterId } }`;

const text = z.string().nullable();

const remedySchema = z.object({
  label: z.string(),
  caution: text,
  isDestructive: z.boolean(),
  deletesLastCopies: z.boolean(),
  steps: z.array(z.object({ command: z.string(), node: text, clusterId: text })),
});

export const adviceSchema = z.object({
  code: z.string(),
  summary: z.string(),
  commands: z.array(z.string()),
  clusterId: text,
  remedies: z.array(remedySchema),
});

export type Advice = z.infer<typeof adviceSchema>;
export type Remedy = z.infer<typeof remedySchema>;

/** Lists the commands of a remedy. As in `Problem.commands`, those for one node end in `# as root on <node>`. */
export function listRemedyCommands(remedy: Remedy | undefined): string[] {
  return (remedy?.steps ?? []).map(({ command, node }) =>
    node ? `${command} # as root on ${node}` : command,
  );
}

/** Lists the commands of the best remedy that has any, for an administrator who has read the advice and goes ahead. */
export function listOfferedCommands({ remedies }: Pick<Advice, 'remedies'>): string[] {
  return listRemedyCommands(remedies.find(({ steps }) => steps.length > 0));
}

/** Returns the best remedy that has a command with one of the words, such as `destroy`. */
export function findRemedy({ remedies }: Pick<Advice, 'remedies'>, ...words: string[]): Remedy | undefined {
  return remedies.find(({ steps }) =>
    steps.some(({ command }) => command.split(' ').some((word) => words.includes(word))),
  );
}

/** The check that a guest's configuration file has a SHA-1 digest. */
export interface Guard {
  readonly digest: string;
  readonly kind: 'qemu' | 'lxc';
  readonly node: string;
  readonly vmid: number;
}

const guardPattern =
  /^echo '([\da-f]{40}) {2}\/etc\/pve\/nodes\/([\w.-]+)\/(qemu-server|lxc)\/(\d+)\.conf' \| sha1sum -c && (.+)$/;

/** Splits a command into the guard with which it begins, if any, and the rest. */
export function splitGuard(command: string): { guard?: Guard; rest: string } {
  const [, digest, node, folder, vmid, rest] = guardPattern.exec(command) ?? [];
  if (!digest || !node || !rest) return { rest: command };
  return { guard: { digest, kind: folder === 'lxc' ? 'lxc' : 'qemu', node, vmid: Number(vmid) }, rest };
}
