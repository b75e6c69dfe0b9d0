import type { GuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { hangsOn, namesBase } from '../../replication/step/linked-clones.ts';

/** A template of a revoked version: an original, or what was made of it. */
export interface RevokedTemplate {
  readonly vmid: number;
  readonly versionId: number;
  /** Time of creation that its clones inherit, epoch seconds; undefined where other templates have the same. */
  readonly stamp: number | undefined;
}

/** The revoked version that a guest was cloned from. */
export interface CloneVerdict {
  readonly versionId: number;
  /** Its disks stand on those of the template. */
  readonly linked: boolean;
}

type CloneConfig = Pick<GuestConfig, 'disks' | 'description' | 'template' | 'createdAt'>;

/** What a guest was cloned from, as far as its configuration tells: by its volumes, an inherited marker or its age. */
export function judgeClone(
  config: CloneConfig,
  templates: readonly RevokedTemplate[],
): CloneVerdict | undefined {
  const base = templates.find(({ vmid }) => namesBase(config, vmid));
  if (base) return { versionId: base.versionId, linked: true };
  if (config.template) return undefined;
  const source = templates.find(
    ({ vmid, stamp }) => hangsOn(config, vmid) || (stamp !== undefined && stamp === config.createdAt),
  );
  return source && { versionId: source.versionId, linked: false };
}
