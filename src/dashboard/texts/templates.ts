import type { FilterName } from '../pages/templates/filter.ts';
import { pluralize } from './common.ts';

export const templatesTexts = {
  title: 'Templates',
  views: { matrix: 'Matrix', list: 'List', nodes: 'By node' },
  viewsLabel: 'View',
  search: 'Name or VMID',
  filters: {
    cluster: 'Cluster',
    state: 'State',
    node: 'Node',
    tag: 'Tag',
    pool: 'Pool',
    os: 'OS',
    storage: 'Storage',
  } satisfies Record<FilterName, string>,
  all: 'All',
  clear: 'Clear filters',
  template: 'Template',
  covered: 'Coverage',
  onNodes: (count: number) => `On ${pluralize(count, 'node')}`,
  summarized: (name: string, states: string) => `${name}: ${states}`,
  coveredHint: 'Number of target nodes that can clone the template',
  select: (name: string) => `Select ${name}`,
  selected: (count: number) => `${pluralize(count, 'template')} selected`,
  replicate: 'Replicate',
  remove: 'Remove replicas',
  noResults: 'No templates match the filters.',
  showAll: 'Show all templates',
  selectAll: 'Select all',
  details: { size: 'Size', os: 'OS', channel: 'Channel' },
  clusterActions: (clusterId: string) => `Actions for ${clusterId}`,
  removeExcluded: 'Remove excluded replicas',
  removeAll: 'Remove all replicas',
  viewClusters: 'View clusters',
  none: 'No templates yet',
  noneHint: 'Templates appear when a cluster scan finds them.',
  more: (shown: number, total: number) =>
    `Showing ${shown} of ${total} templates. Use the List view to see all of them.`,
  placement: (name: string, node: string, state: string) => `${name} on ${node}: ${state}`,
  percent: (phase: string, percent: number) => `${phase}, ${Math.floor(percent)} %`,
  notCloneable: (state: string) => `${state}, but cannot be cloned`,
  legend: 'Legend',
  figures: (covered: number, required: number) => (required > 0 ? `${covered} of ${required}` : '–'),
};

export const placementTexts = {
  title: (name: string, node: string) => `${name} on ${node}`,
  vmid: 'VMID',
  state: 'State',
  reason: 'Reason',
  lastStep: 'Last step',
  method: 'Copy method',
  storage: 'Storage',
  copyHere: 'Copy to this node',
  remove: 'Remove this replica',
  template: 'Template details',
};

export const replicateTexts = {
  title: 'Replicate',
  start: 'Start replication',
  success: 'Replication started.',
};

export const removeTexts = {
  title: 'Remove replicas',
  startAndExclude: 'Remove and exclude',
  warning: 'The replicas listed below will be deleted with their disks. The original templates are kept.',
  success: 'Removal started.',
  none: 'There are no replicas that can be removed.',
  exclude: 'Exclude these templates from replication to all nodes',
  recreateHint:
    'Unless the templates are excluded, the next run recreates the replicas that the policy requires.',
  excludeHint:
    'Excluding the templates saves a replication policy, which overrides the policy in the clusters file.',
};

export const adoptTexts = {
  title: (name: string) => `Adopt ${name}`,
  start: { '': 'Adopt', original: 'Adopt as original', copy: 'Adopt as copy' },
  acceptEdits: 'Accept edits',
  role: 'Role',
  roles: {
    '': 'Choose a role',
    original: 'Independent original',
    copy: 'Unchanged copy, such as a restored backup',
  },
  copyWarning:
    'A copy is served in place of its original, and deleted without approval when the original changes or is retired.',
  success: (name: string) => `${name} adopted.`,
  hints: {
    UNVERIFIED:
      'The origin of this template could not be verified. Adopt it only if you trust its contents. A customized clone is an independent original.',
    MODIFIED:
      'The settings of this copy were edited by hand. If you accept the edits, it is served in place of its original again.',
    ORPHANED: 'The original of this replica no longer exists. The replica will become the new original.',
  },
};

export const lineageTexts = {
  title: 'Lineage',
  original: 'Original',
  linkCopy: 'Link copy',
  replicas: (count: number) => pluralize(count, 'replica'),
  classes: (count: number) => pluralize(count, 'class', 'classes'),
  lost: (vmid: number | null) => (vmid === null ? 'Unknown' : `VMID ${vmid} not found`),
  none: 'No copies of this template remain.',
  truncated: (count: number) => `Only the first ${count} templates are shown.`,
};

export const listTexts = {
  search: 'Name',
  columns: {
    name: 'Name',
    vmid: 'VMID',
    cluster: 'Cluster',
    node: 'Node',
    kind: 'Type',
    state: 'State',
    size: 'Size',
    verified: 'Last seen',
  },
  original: 'Original',
  classTemplate: 'Class base template',
  copiedFrom: (clusterId: string, vmid: number | null) =>
    `Copied from ${vmid ? `template ${vmid} in ` : ''}cluster ${clusterId}`,
  replicaOf: (vmid: number | null) => (vmid === null ? 'Replica' : `Replica of ${vmid}`),
  never: 'Never',
  states: { PRESENT: 'Present', MISSING: 'Missing', OUTDATED: 'Outdated', ORPHANED: 'Orphaned' },
};

export const integrityLabels = {
  VERIFIED: 'Verified',
  UNVERIFIED: 'Unverified',
  UNTRUSTED: 'Untrusted',
  DISK_MISSING: 'Disk missing',
  MODIFIED: 'Modified',
  DRIFTED: 'Drifted',
};

export const templateTexts = {
  integrity: 'Integrity',
  build: 'Build',
  vmid: 'VMID',
  family: 'Family',
  release: (family: string, version: string) => `${family}, version ${version}`,
  channels: 'Channels',
  adopt: 'Adopt',
  removeReplica: 'Remove replica',
  none: (vmid: number, cluster: string) => `Template ${vmid} not found in cluster ${cluster}`,
  inProxmox: 'Open in Proxmox',
  replicate: 'Replicate',
  facts: 'Details',
  where: 'Location',
  copyOf: 'Copy of',
  inCluster: (clusterId: string) => `in ${clusterId}`,
  kind: 'Type',
  kinds: { QEMU: 'VM', LXC: 'Container' },
  system: 'OS',
  cores: 'Cores',
  memory: 'Memory',
  disks: 'Disks',
  tags: 'Tags',
  pool: 'Pool',
  linkedClones: 'Linked clones',
  yesNo: (is: boolean) => (is ? 'Supported' : 'Not supported (full clones only)'),
  lastSeen: 'Last seen',
  never: 'Never',
  placements: 'Placements',
  history: 'History',
  noHistory: 'No changes yet.',
  on: (node: string) => `on ${node}`,
  run: (number: number) => `run ${number}`,
};

export const cloneTexts = {
  title: 'Clone this template',
  node: 'Target node',
  nearest: (vmid: number, node: string | null) =>
    `The nearest copy is template ${vmid} on ${node ? `node ${node}` : 'an unknown node'}.`,
  none: 'No copy of this template is available to clone.',
  tools: {
    shell: 'Node shell',
    terraform: 'Terraform (bpg/proxmox)',
    ansible: 'Ansible',
    curl: 'API lookup (curl)',
  },
};
