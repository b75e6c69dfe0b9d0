import { Installation, type InstallationOptions } from '../support/installation.ts';
import { buildClustersFile, intendedRules, locations, type Policy } from './world.ts';

interface HubOptions extends Pick<InstallationOptions, 'proxmox' | 'clock' | 'random' | 'files'> {
  readonly aliasedChannel: string;
  /** Each start writes its current values to the clusters file. */
  readonly policy: Policy;
}

/** An installation that scans and replicates only on request. */
export class Hub extends Installation {
  /** The rules that the next start writes to the clusters file. */
  rules = intendedRules;

  constructor({ aliasedChannel, policy, ...options }: HubOptions) {
    super({
      ...options,
      locations,
      environment: { SCAN_INTERVAL: '0', REPLICATION_INTERVAL: '0', REPLICATE_AT_START: 'false' },
      buildClustersFile: () => buildClustersFile(this.rules, policy, aliasedChannel),
    });
  }
}
