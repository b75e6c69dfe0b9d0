import type { Problem } from '../../domain/problem.ts';
import { getConnectionHint } from '../../proxmox/errors.ts';

/** The separator before each `host:port: reason` in the error of a request that tried several hosts. */
const hostSeparator = /(?:;|(?<=:)) (?=\S+:\d+: )/g;

/** Adds the advice for rejected credentials or an untrusted certificate to the problem of a failed scan. */
export function explainRefusal(problem: Problem, clusterId: string): Problem {
  if (problem.code === 'UNAUTHENTICATED') {
    const summary = `Cluster ${clusterId} rejects the token or password. If it has expired, extend it in Proxmox and scan again (one attempt a minute); otherwise, correct the clusters file and reload the server.`;
    return { ...problem, summary };
  }
  if (problem.code !== 'TLS_UNTRUSTED') return problem;
  return {
    ...problem,
    summary: `Cluster ${clusterId} presents a certificate that is not trusted, as happens after a renewal. Verify it on each node, pin it, and reload the server.`,
    message: problem.message.replaceAll(hostSeparator, '\n').replace(
      // The remedy has the command with which this hint ends.
      `. ${getConnectionHint('FINGERPRINT_MISMATCH', clusterId)}`,
      '\nCompare with "pvenode cert info" on each node. If the certificates were renewed, pin them and reload the server',
    ),
    remedy: { ...problem.remedy, commands: [`template-hub cluster pin ${clusterId} --replace`] },
  };
}
