import { formatNumber } from './format.ts';

/** Formats a count with its noun: "1 copy", "2 copies". */
export function pluralize(count: number, singular: string, plural = `${singular}s`): string {
  return `${formatNumber(count)} ${count === 1 ? singular : plural}`;
}

export const queryTexts = {
  loading: 'Loading…',
  serverUnavailable: 'Cannot reach the server. The page will update when the connection is restored.',
  noResponse: 'The server did not respond. Check whether the action took effect before you retry.',
  retry: 'Retry',
};

export const filterTexts = { all: 'All', cluster: 'Cluster' };

export const copyTexts = { copy: 'Copy', copied: 'Copied' };

export const notFoundTexts = { title: 'Page not found', back: 'Go to the overview' };

export const pagerTexts = {
  label: (list?: string) => (list ? `Pagination of ${list}` : 'Pagination'),
  total: (count: number) => `${formatNumber(count)} total`,
  back: 'Previous',
  next: 'Next',
};

export const pageTexts = { breadcrumbs: 'Breadcrumbs', docs: 'Read the guide' };

export const tableTexts = {
  filter: 'Filter…',
  filterLabel: (table: string) => `Filter ${table}`,
  selectAll: 'Select all',
  noResults: 'No results.',
};

export const sheetTexts = {
  close: 'Close',
  planning: 'Loading preview…',
  dismiss: 'Dismiss',
  started: 'Request accepted.',
  seeRun: 'View run',
  confirm: (name: string) => `Type “${name}” to confirm`,
};
