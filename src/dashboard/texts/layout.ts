import type { ConnectionStatus } from '../live/connection.ts';
import { pluralize } from './common.ts';

export const layoutTexts = {
  skip: 'Skip to content',
  pages: 'Pages',
  overview: 'Overview',
  templates: 'Templates',
  runs: 'Runs',
  clusters: 'Clusters',
  families: 'Families',
  classes: 'Classes',
  links: 'Links',
  changes: 'Activity',
  settings: 'Administration',
  groups: { library: 'Library', replication: 'Replication', teaching: 'Teaching', system: 'System' },
  docs: 'Documentation',
  openMenu: 'Open navigation',
  closeMenu: 'Close navigation',
  anonymous: 'Anonymous',
  authentication: 'Authentication',
  authenticationOff: 'Authentication is off. Anyone who can connect is an administrator.',
  enableAuthentication: 'Turn on authentication',
  readOnly: 'Read-only',
  readOnlyHint: 'The server is in offline mode. It shows stored data and cannot make changes.',
  userMenu: 'User menu',
  find: 'Search',
  findHint: 'Search pages, templates, families, clusters, classes, student VMs and runs (Ctrl K)',
  keys: 'Shortcuts',
  graphiql: 'Open in GraphiQL',
  graphiqlHint: 'Edit and run this page’s query',
  signOut: 'Sign out',
  scheme: { system: 'System', light: 'Light', dark: 'Dark' },
  schemeLabel: 'Theme',
  running: (runs: number, steps: number) => `${pluralize(runs, 'run')}, ${pluralize(steps, 'step')} left`,
  connection: {
    live: 'Live',
    polling: 'Polling every 5 s',
    reconnecting: 'Reconnecting',
    offline: 'Offline',
    'signed-out': 'Signed out',
  } satisfies Record<ConnectionStatus, string>,
  connectionHints: {
    live: 'Changes appear within a second.',
    polling: 'Live updates are unavailable, so the page polls the server.',
    reconnecting: 'The connection was lost. Trying to reconnect.',
    offline: 'Cannot reach the server. The data was last updated at the time shown.',
    'signed-out': 'Sign in to continue.',
  } satisfies Record<ConnectionStatus, string>,
};

export const signInTexts = {
  title: 'Sign in',
  description: 'This server requires authentication.',
  token: 'Token',
  tokenHint: 'Create a token with “hub token create”. Tokens start with thub_.',
  signIn: 'Sign in',
  singleSignOn: 'Sign in with single sign-on',
};

export const shortcutTexts = {
  title: 'Shortcuts',
  keys: [
    ['Ctrl K', 'Search for a page, template, family, cluster, class, student VM or run'],
    ['/', 'Search on this page'],
    ['j', 'Next row'],
    ['k', 'Previous row'],
    ['x', 'Select the row'],
    ['?', 'Show shortcuts'],
    ['Escape', 'Close the dialog'],
  ] as const,
  letters: 'Enable single-key shortcuts',
};

export const searchTexts = {
  title: 'Search',
  label: 'Name, VMID or run ID',
  noResults: 'No results.',
  template: (vmid: number, cluster: string | null) => `template ${vmid}, ${cluster}`,
  cluster: 'cluster',
  class: 'class',
  family: 'family',
  studentVm: (vmid: number | null, className: string) =>
    vmid === null ? `student in ${className}` : `VM ${vmid} in class ${className}`,
  run: (run: number, cluster: string) => `run ${run}, ${cluster}`,
};
