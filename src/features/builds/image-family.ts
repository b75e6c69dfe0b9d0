import { defaultKeptVersions } from '../../domain/defaults.ts';
import type { ImageSource } from '../families/index.ts';

/** How users reach the clones of a template. Empty values select the defaults. */
interface Login {
  /** The account that cloud-init creates. Defaults to the image's own, such as `debian`. */
  readonly user?: string;
  /** Public SSH keys, one per line. */
  readonly sshKeys?: string;
  /** Defaults to `vmbr0`. */
  readonly bridge?: string;
}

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

/** Adds keys and packages to a source, replaces the other settings that are given, and keeps the rest. */
export function extendSource(
  stored: ImageSource,
  { user, sshKeys, bridge, packages = [], ...settings }: Login & SourceSettings & { packages?: string[] },
) {
  const { sshkeys = [], net0 = 'virtio' } = stored.options;
  const keys = new Set([sshkeys, sshKeys ?? []].flat().flatMap((text) => text.split('\n')));
  const device = net0.split(',').filter((property) => !property.startsWith('bridge='));
  const isNewBridge = bridge && !net0.split(',').includes(`bridge=${bridge}`);
  return {
    ...stored,
    ...Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined)),
    packages: [...new Set([...stored.packages, ...packages])],
    options: {
      ...stored.options,
      ...(user && { ciuser: user }),
      ...(sshKeys && { sshkeys: [...keys].join('\n') }),
      ...(isNewBridge && { net0: [...device, `bridge=${bridge}`].join(',') }),
    },
  };
}
