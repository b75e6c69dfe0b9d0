import { parseList, parseVmidRange } from '../../actions/input-parsers.ts';
import type { ClusterRow, TemplateRow } from '../../live/fragments.ts';
import type { VariablesOf } from '../../live/graphql.ts';
import type { createClassDocument } from './documents.ts';

/** The `createClass` input, with every field required so that the compiler catches omissions. */
export type ClassInput = Required<
  Omit<VariablesOf<typeof createClassDocument>['input'], 'dryRun' | 'idempotencyKey'>
>;

/** Form values, keyed by their path in the mutation input. */
export interface ClassForm {
  readonly name: string;
  readonly teacher: string;
  readonly teacherAccess: string;
  readonly description: string;
  /** Key of the selected source template or channel. */
  readonly source: string;
  /** A roster or a number of students. */
  readonly students: string;
  readonly rosterOptions: NonNullable<ClassInput['rosterOptions']>;
  readonly teacherMachine: boolean;
  readonly start: boolean;
  readonly dhcp: boolean;
  readonly allowFullClones: boolean;
  readonly nodes: readonly string[];
  readonly storage: string;
  readonly pool: string;
  readonly tags: string;
  readonly namePattern: string;
  readonly snapshot: string;
  readonly 'vmids.first': string;
  readonly 'vmids.last': string;
}

export const emptyClass: ClassForm = {
  name: '',
  teacher: '',
  teacherAccess: '',
  description: '',
  source: '',
  students: '',
  rosterOptions: {},
  teacherMachine: true,
  start: false,
  dhcp: false,
  allowFullClones: false,
  nodes: [],
  storage: '',
  pool: '',
  tags: '',
  namePattern: '',
  snapshot: '',
  'vmids.first': '',
  'vmids.last': '',
};

/**
 * Lists what a class can be created from, with one entry for each template that is not revoked. A template that
 * channels point to is offered as one of them, preferably one that is promoted by hand.
 *
 * @param hideOldVersions - Whether to leave out a version without a channel, if the cluster has one with a channel.
 */
export function listSources(originals: readonly TemplateRow[], hideOldVersions: boolean) {
  const usable = originals.filter(({ version }) => version?.state !== 'REVOKED');
  const current = usable.filter(({ channels }) => channels.length > 0);
  const isOld = ({ family, clusterId, channels }: TemplateRow) =>
    channels.length === 0 &&
    current.some((other) => other.clusterId === clusterId && other.family?.name === family?.name);
  return usable
    .filter((row) => !(hideOldVersions && isOld(row)))
    .map(({ id, name, vmid, node, kind, version, family, channels, ...row }) => {
      const clusterId = row.clusterId ?? '';
      const preferred = channels.find((channel) => channel.name !== 'latest') ?? channels[0];
      const channel = preferred && `${family?.name}@${preferred.name}`;
      const detail = preferred?.name ?? vmid;
      const key = channel ? `${channel} ${clusterId}` : id;
      const group = channel ? id : [clusterId, kind, name, row.pool, version?.name].join();
      return { id: key, group, name, detail, clusterId, node, vmid, channel };
    });
}

type Source = ReturnType<typeof listSources>[number];

/**
 * Groups the sources that look like copies made by hand on several nodes. Each group starts with the lowest VMID on
 * an online node. Teachers cannot read whether the policy merges them, so the others must remain selectable.
 */
export function groupSources(sources: readonly Source[], clusters: readonly ClusterRow[]): Source[][] {
  const isOnline = (source: Source) =>
    clusters
      .flatMap(({ clusterId, nodes }) => (clusterId === source.clusterId ? nodes : []))
      .some(({ name, state }) => name === source.node && state === 'ONLINE');
  return [...Map.groupBy(sources, ({ group }) => group).values()].flatMap((group) =>
    group.every(({ node }) => node === group[0]?.node)
      ? group.map((source) => [source])
      : [group.sort((a, b) => Number(isOnline(b)) - Number(isOnline(a)) || a.vmid - b.vmid)],
  );
}

/** Converts the form values and source template to the `createClass` input. */
export function toClassInput(
  form: ClassForm,
  { clusterId, vmid, channel }: { clusterId: string; vmid: number; channel?: string },
): ClassInput {
  const { teacherMachine, start, dhcp, allowFullClones } = form;
  const { count, roster } = parseStudents(form.students);
  return {
    name: form.name.trim(),
    teacher: form.teacher.trim() || null,
    teacherAccess: form.teacherAccess.trim() || null,
    description: form.description.trim() || null,
    clusterId,
    sourceVmid: channel ? null : vmid,
    source: channel ?? null,
    students: count,
    roster,
    rosterOptions: roster === null ? null : form.rosterOptions,
    teacherMachine,
    start,
    dhcp: dhcp || null,
    allowFullClones,
    nodes: form.nodes.length > 0 ? [...form.nodes] : null,
    storage: form.storage.trim() || null,
    pool: form.pool.trim() || null,
    tags: parseList(form.tags),
    namePattern: form.namePattern.trim() || null,
    snapshot: form.snapshot.trim() || null,
    vmids: parseVmidRange(form['vmids.first'], form['vmids.last']),
  };
}

/** Reads the Students field as a number or a roster. A roster is not trimmed, so that line numbers match. */
export function parseStudents(text: string): { count: number | null; roster: string | null } {
  if (/^\s*-?\d{1,9}\s*$/.test(text)) return { count: Number(text), roster: null };
  return { count: null, roster: text.trim() ? text : null };
}

export const classFieldTexts: Readonly<Record<keyof ClassForm, readonly [string, string?]>> = {
  name: ['Name'],
  teacher: ['Teacher', 'A name for the list of classes. It gives no access.'],
  teacherAccess: [
    'Teacher’s Proxmox user or group',
    'For example ada@pve or tutors. Gets access to the teacher VM and all student VMs.',
  ],
  description: ['Description'],
  source: ['Template or channel'],
  students: [
    'Students',
    'One student per line: a name, and optionally a comma and the Proxmox user who gets access to the VM. For unnamed VMs, enter only the number of students.',
  ],
  rosterOptions: ['Columns'],
  teacherMachine: ['Create a teacher VM', 'You can prepare this VM and publish it to the students.'],
  start: ['Start student VMs after cloning'],
  dhcp: ['Use DHCP', 'New VMs use DHCP instead of the template’s static IP addresses.'],
  allowFullClones: [
    'Allow full clones if the storage does not support linked clones',
    'Full clones take more time and disk space.',
  ],
  nodes: ['Nodes for student VMs', 'Leave empty to use all nodes that replication allows.'],
  storage: ['Storage', 'For the base templates and the teacher VM. Defaults to the template’s storage.'],
  pool: ['Pool', 'The pool must already exist in Proxmox.'],
  tags: ['Tags', 'Comma-separated.'],
  namePattern: [
    'Student VM name pattern',
    'Placeholders: <class>, <teacher>, <student>, <n>, <nn> and <nnn>.',
  ],
  snapshot: ['Initial snapshot name', 'Leave empty to create student VMs without an initial snapshot.'],
  'vmids.first': ['First VMID'],
  'vmids.last': [
    'Last VMID',
    'Leave both VMID fields empty to use the first free blocks of 100 VMIDs, starting at 10000.',
  ],
};
