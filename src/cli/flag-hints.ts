/** The API's messages name no flags, because every client shows them. The CLI adds these hints. */
import type { CommandFailed } from './errors.ts';

type Hints = Partial<Record<string, string>>;

const baseHints: Hints = { baseVmid: 'An image is chosen with --base <vmid>.' };

/** The hints of each subcommand, keyed by the error code or the rejected input field. */
const refusalHints: Partial<Record<string, Hints>> = {
  'add-students': baseHints,
  deploy: baseHints,
  reset: baseHints,
  adopt: {
    asOriginal: 'Use --as-original for an original, or --as-copy for an unverified copy.',
    asCopy: 'Use --as-copy to keep it.',
  },
  recover: {
    from: 'Use --from to choose the copy.',
    vmid: 'Use --from to choose the copy, and --vmid to choose the VMID.',
    node: 'Use --node to choose the node.',
    pool: "Use --pool to choose the pool, or --pool '' for none.",
  },
  'register-template': {
    CLASS_TEMPLATE_AS_SOURCE: 'Use --replicate to copy a base, and --source to choose its original.',
    clusterId: 'Use --cluster to choose the cluster.',
    sourceVmid: 'Use --source to choose the original.',
    writeMarker: 'Use --write-marker to overwrite the marker in its notes.',
  },
};

/** The hints below a plan, keyed by reason code. */
const reasonHints: Hints = {
  PREVIOUSLY_FAILED: 'To force a build, run: template-hub family build <family> --force',
  PREVIOUSLY_REJECTED: 'To retry now, add --retry to "template-hub replicate run".',
};

/** Returns the hint for a refused request, if any. `subcommand` is the last word of the command, such as `adopt`. */
export function findRefusalHint(subcommand: string, { code, field }: CommandFailed): string | undefined {
  const hints = refusalHints[subcommand];
  return hints?.[code] ?? hints?.[field?.at(-1) ?? ''];
}

/** Lists the hints for the lines of a plan, each once. */
export function listReasonHints(lines: readonly { reasonCode: string | null }[]): string[] {
  return [...new Set(lines.flatMap(({ reasonCode }) => reasonHints[reasonCode ?? ''] ?? []))];
}
