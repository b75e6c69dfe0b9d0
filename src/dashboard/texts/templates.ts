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
    os: 'System',
    storage: 'Storage',
  } satisfies Record<FilterName, string>,
  all: 'all',
  clear: 'Show all',
  template: 'Template',
  covered: 'Covered',
  onNodes: (many: number) => `On ${pluralize(many, 'node')}`,
  summarized: (name: string, states: string) => `${name}: ${states}`,
  coveredHint: 'Nodes that have it, of those that should',
  select: (name: string) => `Select ${name}`,
  selected: (many: number) => `${pluralize(many, 'template')} selected`,
  replicate: 'Replicate',
  remove: 'Remove replicas',
  nothing: 'No template fits.',
  none: 'There are no templates yet. They appear with the first scan of a cluster that has some.',
  more: (shown: number, total: number) => `${shown} of ${total} templates are loaded: the List shows all.`,
  place: (name: string, node: string, state: string) => `${name} on ${node}: ${state}`,
  percent: (phase: string, percent: number) => `${phase}, ${Math.floor(percent)} percent`,
  legend: 'Signs',
  figures: (covered: number, wanted: number) => `${covered} of ${wanted}`,
};

export const placementTexts = {
  title: (name: string, node: string) => `${name} on ${node}`,
  vmid: 'VMID',
  state: 'State',
  reason: 'Why',
  lastStep: 'Last step',
  way: 'Made by',
  storage: 'Storage',
  copyHere: 'Copy to this node',
  remove: 'Remove this replica',
  template: 'All about this template',
};

export const replicateTexts = { title: 'Replicate' };

export const removeTexts = { title: 'Remove replicas', start: 'Remove' };

export const listTexts = {
  search: 'Name',
  columns: {
    name: 'Name',
    vmid: 'VMID',
    place: 'Where',
    kind: 'What',
    state: 'State',
    size: 'Size',
    verified: 'Last seen',
  },
  original: 'original',
  classTemplate: 'base of a class',
  cameFrom: (clusterId: string, vmid: number | null) => `from ${clusterId} ${vmid ?? ''}`,
  replicaOf: (vmid: number | null) => (vmid === null ? 'replica' : `replica of ${vmid}`),
  never: 'never',
  states: { PRESENT: 'there', MISSING: 'gone', OUTDATED: 'outdated', ORPHANED: 'original is gone' },
};

export const templateTexts = {
  title: (vmid: number) => `Template ${vmid}`,
  none: (vmid: number, cluster: string) => `There is no template ${vmid} in ${cluster}.`,
  inProxmox: 'Open in Proxmox',
  replicate: 'Replicate',
  facts: 'What it is',
  where: 'Where',
  copyOf: 'Copy of',
  inCluster: (clusterId: string) => `in ${clusterId}`,
  kind: 'Kind',
  kinds: { QEMU: 'virtual machine', LXC: 'container' },
  system: 'System',
  cores: 'Cores',
  memory: 'Memory',
  disks: 'Disks',
  tags: 'Tags',
  pool: 'Pool',
  linkedClones: 'Linked clones',
  yesNo: (is: boolean) => (is ? 'possible' : 'not possible: full clones only'),
  lastSeen: 'Last seen',
  never: 'never',
  places: 'On each node',
  classes: 'Classes made of it',
  history: 'What happened',
  noHistory: 'Nothing yet.',
  on: (node: string) => `on ${node}`,
  run: (number: number) => `run ${number}`,
};

export const cloneTexts = {
  title: 'Clone it',
  node: 'On which node',
  nearest: (vmid: number, node: string | null) =>
    `The nearest copy is ${vmid} on ${node ?? 'an unknown node'}.`,
  none: 'There is no copy that a clone could be made of.',
  tools: {
    shell: 'On the node',
    terraform: 'Terraform (bpg/proxmox)',
    ansible: 'Ansible',
    curl: 'Ask here each time',
  },
};
