import type { ImageSource } from './source.ts';

/** How users reach the clones of a template. Empty values select the defaults. */
interface Login {
  /** The account that cloud-init creates. Defaults to the image's own, such as `debian`. */
  readonly user?: string;
  /** Public SSH keys, one per line. */
  readonly sshKeys?: string;
  /** Defaults to `vmbr0`. */
  readonly bridge?: string;
}

/** The number of versions that a new family keeps if it is built from a cloud image. */
export const defaultKeptVersions = 3;

type SourceSettings = Partial<Record<keyof Omit<ImageSource, 'options'>, unknown>>;

/**
 * Returns the definition of a new family that is built from a cloud image, as it would be written in the clusters
 * file. The result is not validated; `familySchema` does that.
 */
export function defineImageFamily<Settings extends Login & SourceSettings>(
  name: string,
  { user, sshKeys, bridge, ...source }: Settings,
  versions = defaultKeptVersions,
) {
  const options = {
    ...(user && { ciuser: user }),
    ...(sshKeys && { sshkeys: sshKeys }),
    ...(bridge && { net0: `virtio,bridge=${bridge}` }),
  };
  return {
    name,
    source: { ...source, ...(Object.keys(options).length > 0 && { options }) },
    keep: { versions },
  };
}
