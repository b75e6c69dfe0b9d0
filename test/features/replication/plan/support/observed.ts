import type { Marker } from '../../../../../src/inventory/lineage/marker.ts';
import type {
  ClusterObservation,
  ObservedNode,
  ObservedStorage,
  ObservedTemplate,
  TemplateDetails,
} from '../../../../../src/inventory/observation.ts';
import { toTemplateDetails } from '../../../../../src/inventory/scan/guests.ts';
import type { TemplateRow } from '../../../../../src/inventory/template-rows.ts';
import { parseDisks } from '../../../../../src/proxmox/guests/disks.ts';
import { templateRow } from '../../../../inventory/support/template-row.ts';
import { toPlanInput, type CaseInput, type PlanCase } from './plan-case.ts';

export const gibibyte = 2 ** 30;

export function node(name: string, overrides: Partial<ObservedNode> = {}): ObservedNode {
  return { name, state: 'ONLINE', guests: 0, listed: true, ...overrides };
}

export function storage(where: string, overrides: Partial<ObservedStorage> = {}): ObservedStorage {
  const [nodeName = '', name = ''] = where.split('/');
  const size = { total: 1000 * gibibyte, available: 900 * gibibyte };
  const content = ['images', 'rootdir', 'iso'];
  return { node: nodeName, name, type: 'dir', shared: false, content, active: true, ...size, ...overrides };
}

export interface TemplateInput {
  vmid: number;
  node: string;
  name?: string;
  kind?: 'qemu' | 'lxc';
  /** Guest configuration. Defaults to a 10 GiB disk on `local`. */
  config?: Record<string, string>;
  marker?: Partial<Marker>;
  more?: Partial<ObservedTemplate>;
}

/** Names a copy after its source, as Template Hub does. */
function defaultName(vmid: number, marker: Partial<Marker> | undefined): string {
  if (marker === undefined) return `t${vmid}`;
  const { kind = 'replica', source = 100 } = marker;
  if (kind === 'replica') return `t${source}-replica`;
  return `t${kind === 'link-copy' ? source : vmid}`;
}

export function template({
  vmid,
  node,
  kind = 'qemu',
  config,
  marker,
  name = defaultName(vmid, marker),
  more: overrides,
}: TemplateInput): ObservedTemplate {
  const options = config ?? {
    scsi0: `local:${vmid}/base-${vmid}-disk-0.raw,size=10G`,
    smbios1: `uuid=${vmid}`,
  };
  const written = {
    template: true,
    tags: [],
    digest: 'd',
    protection: options['protection'] === '1',
    options,
  };
  const details: TemplateDetails = toTemplateDetails(
    { ...written, disks: parseDisks(options) },
    { kind, vmid, readAt: 0 },
  );
  const own = marker && {
    kind: 'replica' as const,
    vmid,
    source: 100,
    generation: '0'.repeat(16),
    token: 't',
    ...marker,
  };
  return {
    vmid,
    kind,
    node,
    name,
    tags: [],
    isRead: true,
    details: { ...details, marker: own, missingDisks: [] },
    ...overrides,
  };
}

/** Three nodes, each with `local` (dir) and `thin` (lvmthin), and `san` (nfs) shared by all. */
export function cluster(...templates: ObservedTemplate[]): ClusterObservation {
  const names = ['pve1', 'pve2', 'pve3'];
  const storages = names.flatMap((name) => [
    storage(`${name}/local`),
    storage(`${name}/san`, { type: 'nfs', shared: true }),
    storage(`${name}/thin`, { type: 'lvmthin' }),
  ]);
  return observe({ nodes: names.map((name) => node(name)), storages, templates });
}

export function observe(parts: Partial<ClusterObservation>): ClusterObservation {
  const lists = { nodes: [], storages: [], guests: [], templates: [], gone: [] };
  return { clusterId: 'lab', at: 0, reachable: true, quorate: true, complete: true, ...lists, ...parts };
}

export function input(observation: ClusterObservation, more: Omit<PlanCase, 'observation'> = {}): CaseInput {
  return toPlanInput({ observation, ...more });
}

export function row(vmid: number, overrides: Partial<TemplateRow> = {}): TemplateRow {
  return templateRow({ id: vmid, vmid, name: `t${vmid}`, ...overrides });
}
