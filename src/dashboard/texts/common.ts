import { formatNumber } from '../components/format.ts';

/** 1 copy, 2 copies. */
export function pluralize(many: number, one: string, more = `${one}s`): string {
  return `${formatNumber(many)} ${many === 1 ? one : more}`;
}

export const queryTexts = {
  loading: 'Loading…',
  serverUnavailable: 'The server does not answer. The page goes on by itself as soon as it does.',
  notDone: 'The server does not answer. Look whether it was done before you try again.',
  again: 'Try again',
};

export const filterTexts = { all: 'all', cluster: 'Cluster' };

export const copyTexts = { copy: 'Copy', copied: 'Copied' };

export const notFoundTexts = { title: 'There is no such page.', back: 'To the overview' };

export const pagerTexts = {
  label: 'Pages of this list',
  total: (many: number) => `${formatNumber(many)} in all`,
  back: 'Back',
  next: 'Next',
};

export const sheetTexts = {
  close: 'Close',
  planning: 'Asking what would be done…',
  start: 'Start',
  started: 'Begun.',
  seeRun: 'See how it goes',
  confirm: (name: string) => `Type “${name}” to go on`,
};
