import type { ChangeRow } from '../live/fragments.ts';
import { pluralize } from './common.ts';

type ChangeLocation = Pick<ChangeRow, 'node' | 'fromNode'>;

const on = ({ node }: ChangeLocation): string => (node === null ? '' : ` on ${node}`);

export const changeTexts = {
  run: (run: number) => `run ${run}`,
  /** The phrase displayed after the template name for each kind of change, such as "was renamed". */
  sentences: {
    DISCOVERED: (location) => `was discovered${on(location)}`,
    UNTRACKED_FOUND: (location) => `was found as an untracked replica${on(location)}`,
    MOVED: ({ fromNode, node }) => `moved from ${fromNode ?? 'another node'} to ${node ?? 'another node'}`,
    ORPHANED: (location) => `was orphaned${on(location)}`,
    OUTDATED: (location) => `is outdated${on(location)}`,
    REBUILT: (location) => `was rebuilt${on(location)}`,
    REGISTERED: (location) => `was registered as a class base template${on(location)}`,
    REMOVED: (location) => `was removed${on(location)}`,
    RENAMED: (location) => `was renamed${on(location)}`,
    REPLICATED: ({ node }) => `was copied to ${node ?? 'another node'}`,
    REAPPEARED: (location) => `reappeared${on(location)}`,
    MISSING: (location) => `is missing${on(location)}`,
  } satisfies Record<ChangeRow['kind'], (location: ChangeLocation) => string>,
};

export const changesTexts = {
  title: 'Activity',
  description: 'The history of every template and replica.',
  viewClusters: 'View clusters',
  showAll: 'Show all activity',
  columns: {
    template: 'Template',
    cluster: 'Cluster',
    change: 'Change',
    node: 'Node',
    details: 'Details',
    time: 'Time',
  },
  run: (run: number) => `Run ${run}`,
  kind: 'Type',
  vmid: 'VMID',
  sinceVisit: 'Since my last visit',
  clear: 'Clear filters',
  none: 'No template changes have been recorded yet',
  noResults: 'No changes match the filters',
  save: (format: string) => `Export ${format}`,
  truncated: (count: number) =>
    `Only the latest ${pluralize(count, 'change')} were exported. Narrow the filters to export older changes.`,
};
