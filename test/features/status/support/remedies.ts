/** Reads the remedies of problems, as the domain or `status --json` gives them. */
import { expect } from 'vitest';
import type { Problem } from '../../../../src/domain/problem.ts';
import { listCommands } from '../../../../src/domain/remedy-commands.ts';
import type { MutationStep, Remedy } from '../../../../src/domain/remedy.ts';
import { adviceSchema, listRemedyCommands } from '../../../support/remedies.ts';

/** A remedy in `status --json`, with the commands of its steps. */
export const remedySchema = adviceSchema.shape.remedies.element.transform((remedy) => ({
  ...remedy,
  commands: listRemedyCommands(remedy),
}));

/** Returns a remedy's mutations. */
export function listMutations(remedy: Remedy | undefined): MutationStep[] {
  return remedy?.steps.filter((step) => step.kind === 'MUTATION') ?? [];
}

/** Adds the commands and mutations of a problem's first remedy, so that `toMatchObject` can check them. */
export function withFirstRemedy(problem: Problem) {
  return { ...problem, commands: listCommands(problem), mutations: listMutations(problem.remedies[0]) };
}

/** Matches the command with which a problem deletes a VM: it first checks that the configuration is the scanned one. */
export function guardedDestroy(vmid: number, node: string): unknown {
  const guard = `echo '[0-9a-f]{40}  /etc/pve/\\S+/${vmid}\\.conf' \\| sha1sum -c`;
  return expect.stringMatching(new RegExp(`^${guard} && qm destroy ${vmid} # as root on ${node}$`));
}
