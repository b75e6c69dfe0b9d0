import type { ProblemCode } from '../../domain/problem-codes.ts';
import type { Problem } from '../../domain/problem.ts';
import { reloadHint } from '../../domain/reload.ts';
import { createRemedy, localStep, type Remedy } from '../../domain/remedy.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import { createScanRemedy } from './causes.ts';
import { addCause } from './explanations.ts';

/** Trusts the certificates that a cluster's hosts present now. `advice` says when to do that. */
export function createPinRemedy(clusterId: string, advice: string): Remedy {
  return {
    label: `${advice}. ${reloadHint}`,
    caution: "Compare each fingerprint with the node's own, under System > Certificates in Proxmox",
    steps: [localStep('cluster', 'pin', clusterId, '--replace')],
  };
}

const hiddenResources: Partial<Record<ProblemCode, { name: string; privilege: string }>> = {
  NO_GUESTS_VISIBLE: { name: 'templates', privilege: requiredTo.readGuests },
  NO_STORAGES_VISIBLE: { name: 'storages', privilege: requiredTo.readStorages },
};

/** Says why a cluster's last scan failed, and what to do about it. */
export function explainScanFailure(
  clusterId: string,
  code: ProblemCode | null,
): Pick<Problem, 'summary' | 'remedies'> {
  const scan = createScanRemedy(clusterId);
  if (code === 'UNAUTHENTICATED') {
    const caution =
      'First extend the token and its user in Proxmox, under Datacenter > Permissions. Rejected credentials are tried at most once a minute';
    return {
      summary: `Cluster ${clusterId} rejects the token or password, which may have expired`,
      remedies: [
        { ...scan, caution },
        createRemedy(
          `Correct the token or password in the clusters file or its secret variable. ${reloadHint}`,
        ),
      ],
    };
  }
  if (code === 'TLS_UNTRUSTED')
    return {
      summary: `Cluster ${clusterId} presents a certificate that is not trusted, as happens after a renewal`,
      remedies: [createPinRemedy(clusterId, 'Pin the new certificates'), scan],
    };
  if (code === 'UNREACHABLE')
    return {
      summary: `Cluster ${clusterId} does not answer, so its templates are shown as last scanned`,
      remedies: [
        createRemedy(
          'Check that its nodes are running, and that the clusters file has the right host and port',
        ),
        scan,
      ],
    };
  const hidden = code && hiddenResources[code];
  return {
    summary: hidden
      ? `The Proxmox account of cluster ${clusterId} lacks ${hidden.privilege}, so ${hidden.name} are shown as last scanned`
      : addCause(`The last scan of cluster ${clusterId} failed`, { code }),
    remedies: [createRemedy('Find the cause and its fix', localStep('doctor', '--cluster', clusterId)), scan],
  };
}
