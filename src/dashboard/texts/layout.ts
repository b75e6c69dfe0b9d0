import type { ConnectionStatus } from '../live/connection.ts';
import { pluralize } from './common.ts';

export const layoutTexts = {
  skip: 'To the content',
  pages: 'Pages',
  overview: 'Overview',
  templates: 'Templates',
  runs: 'Runs',
  clusters: 'Clusters',
  families: 'Families',
  classes: 'Classes',
  changes: 'Changes',
  settings: 'Settings',
  api: 'API',
  readOnly: 'read only',
  readOnlyHint: 'This server runs offline: it shows what is stored and changes nothing.',
  yours: 'Colours, settings, signing out',
  find: 'Find',
  findHint: 'Pages, templates, clusters, classes and runs (Ctrl K)',
  keys: 'Keys',
  question: 'Ask this in GraphiQL',
  graphiqlHint: 'What this page asks the API, to be changed and asked again',
  signOut: 'Sign out',
  scheme: { system: 'As the system', light: 'Light', dark: 'Dark' },
  schemeLabel: 'Colours',
  running: (runs: number, copies: number) =>
    `${pluralize(runs, 'run')}, ${pluralize(copies, 'copy', 'copies')}`,
  currency: {
    live: 'live',
    asking: 'asking every 5 s',
    reconnecting: 'reconnecting',
    offline: 'offline',
    'signed-out': 'signed out',
  } satisfies Record<ConnectionStatus, string>,
  connectionHints: {
    live: 'What changes is shown within a second.',
    asking: 'The stream of changes does not pass: the page asks by itself.',
    reconnecting: 'The server was there a moment ago.',
    offline: 'The server does not answer. What is shown is as old as it says.',
    'signed-out': 'The server wants to know who asks.',
  } satisfies Record<ConnectionStatus, string>,
};

export const signInTexts = {
  title: 'Sign in',
  why: 'This server answers only those it knows.',
  token: 'Token',
  tokenHint: '“hub token create” makes one; it begins with thub_.',
  signIn: 'Sign in',
  singleSignOn: 'Sign in with single sign-on',
};

export const shortcutTexts = {
  title: 'Keys',
  keys: [
    ['Ctrl K', 'Find a page, template, cluster, class or run'],
    ['/', 'Search on this page'],
    ['j', 'To the next row'],
    ['k', 'To the row before'],
    ['x', 'Select the row'],
    ['?', 'These keys'],
    ['Escape', 'Close what lies over the page'],
  ] as const,
  letters: 'Keys without Ctrl do something',
};

export const searchTexts = {
  title: 'Find',
  label: 'Name or number',
  nothing: 'Nothing fits.',
  template: (vmid: number, cluster: string | null) => `template ${vmid}, ${cluster}`,
  cluster: 'cluster',
  class: 'class',
  run: (run: number, cluster: string) => `run ${run}, ${cluster}`,
};
