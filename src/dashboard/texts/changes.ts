import type { ChangeRow } from '../live/fragments.ts';
import { pluralize } from './common.ts';

type ChangeLocation = Pick<ChangeRow, 'node' | 'fromNode'>;

const on = ({ node }: ChangeLocation): string => (node === null ? '' : ` on ${node}`);

export const changeTexts = {
  run: (run: number) => `run ${run}`,
  /** What follows the name of the template. */
  sentences: {
    APPEARED: (place) => `is new${on(place)}`,
    FOUND: (place) => `was found${on(place)}: a replica that no record named`,
    MOVED: ({ fromNode, node }) => `moved from ${fromNode ?? 'another node'} to ${node ?? 'another'}`,
    ORPHANED: (place) => `lost its original${on(place)}`,
    OUTDATED: (place) => `is outdated${on(place)}`,
    REBUILT: (place) => `has new contents${on(place)}`,
    REGISTERED: (place) => `became the base of a class${on(place)}`,
    REMOVED: (place) => `was removed${on(place)}`,
    RENAMED: (place) => `has a new name${on(place)}`,
    REPLICATED: ({ node }) => `was copied to ${node ?? 'another node'}`,
    RETURNED: (place) => `is there again${on(place)}`,
    VANISHED: (place) => `is gone${on(place)}`,
  } satisfies Record<ChangeRow['kind'], (place: ChangeLocation) => string>,
};

export const changesTexts = {
  title: 'Changes',
  kind: 'What',
  vmid: 'VMID',
  sinceVisit: 'Since my last visit',
  clear: 'Show all',
  none: 'Nothing has changed yet: what happens to templates is listed here.',
  nothing: 'No change fits.',
  export: 'Save what is shown',
  save: (form: string) => `Save as ${form}`,
  cut: (many: number) => `The file has the newest ${pluralize(many, 'change')}; there are more.`,
};
