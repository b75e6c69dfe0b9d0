import { pluralize } from './common.ts';

export const planTexts = {
  nothing: 'Nothing has to be copied.',
  copies: (many: number, bytes: string) => `${pluralize(many, 'copy', 'copies')}, ${bytes}`,
  copy: (name: string, node: string, bytes: string) => `${name} → ${node}, ${bytes}`,
  notPossible: (many: number) => `${pluralize(many, 'place')} not possible:`,
  place: (name: string, node: string, reason: string | null) =>
    `${name} on ${node}: ${reason ?? 'unknown why'}`,
  removes: (many: number) => `${pluralize(many, 'template')} would be removed:`,
  replica: (name: string, node: string, vmid: number) => `${name} (${vmid}) on ${node}`,
  original: (replica: string) => `the original ${replica}: its version was retired`,
  keeps: (many: number) => `${pluralize(many, 'template')} would stay:`,
  more: (many: number) => `${many} more`,
};
