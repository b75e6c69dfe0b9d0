import { builtFamily, edgeCluster, mainCluster, type Subjects } from '../shape.ts';

export interface CommandCase {
  /** The arguments, separated by spaces. */
  readonly args: string;
  /** Text that the command must print. */
  readonly expected: string;
}

/** Returns the commands by name. */
export function listCommands({
  template: { vmid, name },
  deleted,
  node,
  family,
}: Subjects): Record<string, CommandCase> {
  return {
    help: { args: '--help', expected: 'Usage' },
    stats: { args: 'stats', expected: node },
    'template list': { args: 'template list', expected: name },
    template: { args: `template show ${vmid}`, expected: name },
    'lookup by name': {
      args: `template resolve ${name} --node ${node}`,
      expected: String(vmid).slice(-3),
    },
    status: { args: 'status', expected: mainCluster },
    'replication plan': { args: 'replicate plan', expected: deleted.name },
    'replication runs': { args: 'replicate status', expected: mainCluster },
    scan: { args: 'scan', expected: mainCluster },
    doctor: { args: 'doctor', expected: mainCluster },
    'class list': { args: 'class list', expected: 'Course 1' },
    class: { args: 'class show 1', expected: 'Course 1' },
    'family list': { args: 'family list', expected: family },
    family: { args: `family show ${family}`, expected: 'stable' },
    builds: { args: `family show ${builtFamily}`, expected: 'latest' },
    'link list': { args: 'link list', expected: edgeCluster },
    'link plan': { args: 'link plan', expected: edgeCluster },
    clones: { args: `template clones ${vmid}`, expected: 'machine-' },
    'removal list': { args: 'removal list', expected: deleted.name },
    webhooks: { args: 'webhook list', expected: '127.0.0.1' },
    audit: { args: 'audit --action replicate', expected: 'replicate' },
  };
}
