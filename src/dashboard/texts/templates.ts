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
  coveredHint: 'Number of target nodes that have the template',
  select: (name: string) => `Select ${name}`,
  selected: (count: number) => `${pluralize(count, 'template')} selected`,
  replicate: 'Replicate',
  remove: 'Remove replicas',
  noResults: 'No templates match the filters.',
  none: 'No templates yet. Templates appear when a cluster scan finds them.',
  more: (shown: number, total: number) =>
    `Showing ${shown} of ${total} templates. Use the List view to see all of them.`,
  placement: (name: string, node: string, state: string) => `${name} on ${node}: ${state}`,
  percent: (phase: string, percent: number) => `${phase}, ${Math.floor(percent)} percent`,
  legend: 'Legend',
  figures: (covered: number, required: number) => `${covered} of ${required}`,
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

export const replicateTexts = { title: 'Replicate' };

export const removeTexts = { title: 'Remove replicas', start: 'Remove' };

export const listTexts = {
  search: 'Name',
  columns: {
    name: 'Name',
    vmid: 'VMID',
    location: 'Location',
    kind: 'Type',
    state: 'State',
    size: 'Size',
    verified: 'Last seen',
  },
  original: 'Original',
  classTemplate: 'Class base template',
  copiedFrom: (clusterId: string, vmid: number | null) => `Copied from ${clusterId} ${vmid ?? ''}`,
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
  integrityDetail: 'Reason',
  build: 'Build',
  title: (vmid: number) => `Template ${vmid}`,
  none: (vmid: number, cluster: string) => `Template ${vmid} not found in ${cluster}`,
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
  classes: 'Classes using this template',
  history: 'History',
  noHistory: 'No changes yet.',
  on: (node: string) => `on ${node}`,
  run: (number: number) => `run ${number}`,
};

export const cloneTexts = {
  title: 'Clone this template',
  node: 'Target node',
  nearest: (vmid: number, node: string | null) =>
    `The nearest copy is template ${vmid} on ${node ?? 'an unknown node'}.`,
  none: 'No copy of this template is available to clone.',
  tools: {
    shell: 'Node shell',
    terraform: 'Terraform (bpg/proxmox)',
    ansible: 'Ansible',
    curl: 'API lookup (curl)',
  },
};
