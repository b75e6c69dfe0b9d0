/** The distributions that `source.image` can name. All images are for x86-64. */

interface PresetBase {
  /** Display name, such as `Debian 13`. */
  readonly title: string;
  /** The lowest Proxmox CPU type that boots the image, and at least `x86-64-v2-AES`. */
  readonly cpu: 'x86-64-v2-AES' | 'x86-64-v3';
  /** Whether the image contains qemu-guest-agent. */
  readonly hasGuestAgent: boolean;
  /** The image age in days that is unusual for the publisher's release rhythm. */
  readonly staleAfterDays: number;
  /** The publisher's root URL, without a trailing slash. `source.mirror` replaces it. */
  readonly baseUrl: string;
  /** The release's directory below the root. */
  readonly directory: string;
  /** The file name of the newest image. Debian, AlmaLinux and Rocky also publish it under a dated name. */
  readonly fileName: string;
}

/** The location of a publisher's OpenPGP key and the fingerprint of its primary key. */
interface PresetKey {
  readonly url: string;
  readonly fingerprint: string;
}

/** `layout` selects how the newest build is found. Debian does not sign its checksums. */
export type ImagePreset = PresetBase &
  (
    | { readonly layout: 'debian'; readonly key?: undefined }
    | { readonly layout: 'ubuntu'; readonly key: PresetKey }
    | {
        readonly layout: 'almalinux' | 'rocky';
        readonly key: PresetKey;
        /** Glob that matches the dated names of the image. */
        readonly pattern: string;
      }
  );

function debian(release: string, codename: string): ImagePreset {
  return {
    title: `Debian ${release}`,
    cpu: 'x86-64-v2-AES',
    hasGuestAgent: false,
    // Debian publishes an image about once a month, and at least with each point release.
    staleAfterDays: 90,
    layout: 'debian',
    baseUrl: 'https://cloud.debian.org/images/cloud',
    directory: codename,
    fileName: `debian-${release}-genericcloud-amd64.qcow2`,
  };
}

function ubuntu(release: string, codename: string): ImagePreset {
  const fingerprint = 'D2EB44626FDDC30B513D5BB71A5D6C4C7DB87C81';
  return {
    title: `Ubuntu ${release} LTS`,
    cpu: 'x86-64-v2-AES',
    hasGuestAgent: false,
    // Ubuntu publishes an image with each kernel update, every few weeks.
    staleAfterDays: 60,
    layout: 'ubuntu',
    baseUrl: 'https://cloud-images.ubuntu.com',
    directory: `releases/${codename}`,
    fileName: `ubuntu-${release}-server-cloudimg-amd64.img`,
    key: { url: `https://keyserver.ubuntu.com/pks/lookup?op=get&search=0x${fingerprint}`, fingerprint },
  };
}

function enterpriseLinux(release: '9' | '10') {
  // Images may appear only with each minor release, every six months.
  const staleAfterDays = 210;
  return {
    cpu: release === '9' ? 'x86-64-v2-AES' : 'x86-64-v3',
    hasGuestAgent: true,
    staleAfterDays,
  } as const;
}

function almaLinux(release: '9' | '10', fingerprint: string): ImagePreset {
  const baseUrl = 'https://repo.almalinux.org/almalinux';
  return {
    title: `AlmaLinux ${release}`,
    ...enterpriseLinux(release),
    layout: 'almalinux',
    baseUrl,
    directory: `${release}/cloud/x86_64/images`,
    fileName: `AlmaLinux-${release}-GenericCloud-latest.x86_64.qcow2`,
    pattern: `AlmaLinux-${release}-GenericCloud-${release}.*.x86_64.qcow2`,
    key: { url: `${baseUrl}/RPM-GPG-KEY-AlmaLinux-${release}`, fingerprint },
  };
}

function rocky(release: '9' | '10', fingerprint: string): ImagePreset {
  const baseUrl = 'https://dl.rockylinux.org/pub/rocky';
  return {
    title: `Rocky Linux ${release}`,
    ...enterpriseLinux(release),
    layout: 'rocky',
    baseUrl,
    directory: `${release}/images/x86_64`,
    fileName: `Rocky-${release}-GenericCloud-Base.latest.x86_64.qcow2`,
    pattern: `Rocky-${release}-GenericCloud-Base-${release}.*.x86_64.qcow2`,
    key: { url: `${baseUrl}/RPM-GPG-KEY-Rocky-${release}`, fingerprint },
  };
}

export const imagePresetNames = [
  'debian-12',
  'debian-13',
  'ubuntu-22.04',
  'ubuntu-24.04',
  'ubuntu-26.04',
  'almalinux-9',
  'almalinux-10',
  'rocky-9',
  'rocky-10',
] as const;

export type ImagePresetName = (typeof imagePresetNames)[number];

export const imagePresets: Readonly<Record<ImagePresetName, ImagePreset>> = {
  'debian-12': debian('12', 'bookworm'),
  'debian-13': debian('13', 'trixie'),
  'ubuntu-22.04': ubuntu('22.04', 'jammy'),
  'ubuntu-24.04': ubuntu('24.04', 'noble'),
  'ubuntu-26.04': ubuntu('26.04', 'resolute'),
  'almalinux-9': almaLinux('9', 'BF18AC2876178908D6E71267D36CB86CB86B3716'),
  'almalinux-10': almaLinux('10', 'EE6DB7B98F5BF5EDD9DA0DE5DEE5C11CC2A1E572'),
  'rocky-9': rocky('9', '21CB256AE16FC54C6E652949702D426D350D275D'),
  'rocky-10': rocky('10', 'FC226859C0860BF0DDB95B085B106C736FEDFC85'),
};
