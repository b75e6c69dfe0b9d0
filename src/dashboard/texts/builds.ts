import type { Build, CloudImage, Provenance } from '../pages/families/documents.ts';

export const sourceTexts = {
  title: 'Source',
  image: 'Image',
  cluster: 'Built in',
  published: 'Image published',
  noImage: 'No version is ready yet',
  stale: 'Stale',
  lastCheck: 'Last check',
  neverChecked: 'Never',
  run: (run: number) => `Run ${run}`,
  check: 'Check for a new image',
  checkStarted: 'Check requested.',
  rebuild: 'Rebuild',
  rebuildTitle: (family: string) => `Rebuild ${family}`,
  rebuildHint:
    'A new version will be built from the newest image, even if the image and the settings are unchanged or have failed before.',
  rebuildStarted: 'Rebuild requested.',
};

export const buildStateLabels: Readonly<Record<Build['state'], readonly [label: string, variant: string]>> = {
  BUILDING: ['Building', 'busy'],
  SUCCEEDED: ['Succeeded', 'good'],
  FAILED: ['Failed', 'bad'],
  CANCELLED: ['Cancelled', ''],
};

export const buildsTexts = {
  title: 'Builds',
  columns: { version: 'Version', state: 'State', image: 'Image version', started: 'Started', run: 'Run' },
};

export const provenanceTexts = {
  title: (version: string) => `Provenance of ${version}`,
  url: 'URL',
  upstreamVersion: 'Image version',
  published: 'Published',
  digest: 'Digest',
  verification: 'Verification',
  verifications: {
    SIGNATURE: 'Checksum file signed with the pinned key',
    CHECKSUM: 'Unsigned checksum file',
    PINNED_DIGEST: 'Digest in the definition of the family',
  } satisfies Record<CloudImage['verification'], string>,
  key: 'Key fingerprint',
  recipe: 'Recipe hash',
  bootTest: 'Boot test',
  bootTests: { PASSED: 'Passed', FAILED: 'Failed', SKIPPED: 'Turned off' } satisfies Record<
    NonNullable<Provenance['bootTest']>,
    string
  >,
  built: 'Built',
};

export const sourceEditorTexts = {
  choose: 'Choose…',
  custom: 'This family has a custom image source, which can be changed only with the CLI or the API.',
  kept: 'Source settings that are not shown here are kept.',
  hint: 'Check the source to find and verify the newest image, and to see whether the cluster can build it. The check builds nothing.',
  check: 'Check source',
  checking: 'Checking the source…',
  build: (node: string | null, storage: string | null) =>
    `A new version will be built on node ${node} and storage ${storage}.`,
  upToDate: (version: string | null) => `Version ${version} already has this image and these settings.`,
};
