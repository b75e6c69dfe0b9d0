import { Installation, type InstallationOptions } from '../support/installation.ts';
import { buildClustersFile, intendedRules, locations, type Policy } from './world.ts';

interface HubOptions extends Pick<InstallationOptions, 'proxmox' | 'clock' | 'random' | 'files'> {
  readonly aliasedChannel: string;
  /** Each start writes its current values to the clusters file. */
  readonly policy: Policy;
}

/** An installation with the default intervals, so that it also scans and replicates by itself. */
export class Hub extends Installation {
  /** The rules that the next start writes to the clusters file. */
  rules = intendedRules;

  constructor({ aliasedChannel, policy, ...options }: HubOptions) {
    super({
      ...options,
      locations,
      environment: {},
      buildClustersFile: () => buildClustersFile(this.rules, policy, aliasedChannel),
    });
  }
}
