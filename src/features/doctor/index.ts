/**
 * Diagnoses why replication does not work on a cluster, without changing anything in Proxmox VE. `diagnosis.ts` queries one
 * cluster and runs the checks in `checks/`: privileges, clocks, storages, VMIDs, replica names and a trial plan. Each check
 * passes or reports a `Finding`, if possible with the commands that fix it. A failed request fails only the checks
 * that depend on it. `service.ts` adds the checks for links and the status summary, and shares one diagnosis between concurrent callers.
 */

export { checkHosts, readIdentity } from './checks/hosts.ts';
export { checkLinks } from './checks/links.ts';
export type { PrivilegeRequirement } from './checks/privilege-requirements.ts';
export { buildAccountCommands, buildGrant } from './checks/grants.ts';
export { readGrant } from './checks/privileges.ts';
export { findMissingFeaturePrivileges } from './checks/readiness.ts';
export { planInitialRun, scanForDoctor } from './checks/replicas.ts';
export { checkSideEffects } from './checks/side-effects.ts';
export { checkSnippets } from './checks/snippets.ts';
export { withDiagnosticClient, withDuplicateClusterGuard } from './client.ts';
export { diagnoseCluster } from './diagnosis.ts';
export { createExpiryMonitor } from './expiry.ts';
export {
  applyAcknowledgements,
  checkProblems,
  explainCheck,
  findRemedyText,
  reportOn,
  type CheckResult,
  type Finding,
} from './results.ts';
export { createReadinessMonitor } from './monitor.ts';
export { parseScanFindings, type ScanFinding } from './scan-findings.ts';
export { createDoctor, type Doctor } from './service.ts';
