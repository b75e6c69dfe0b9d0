import { pluralize } from './common.ts';

export const planTexts = {
  noChanges: 'Nothing to copy.',
  copies: (count: number, bytes: string) => `${pluralize(count, 'copy', 'copies')}, ${bytes}`,
  cost: (space: string, traffic: string) => `Expected: ${space} of space, ${traffic} of network traffic`,
  copy: (name: string, node: string, bytes: string) => `${name} → ${node}, ${bytes}`,
  blocked: (count: number) => `${pluralize(count, 'placement')} blocked or failed:`,
  placement: (name: string, node: string, reason: string | null) =>
    `${name} on ${node}: ${reason ?? 'reason unknown'}`,
  removes: (count: number) => `${pluralize(count, 'template')} would be removed:`,
  replica: (name: string, node: string, vmid: number) => `${name} (${vmid}) on ${node}`,
  original: (replica: string) => `${replica}: original template of a retired version`,
  keeps: (count: number) => `${pluralize(count, 'template')} would be kept:`,
  more: (count: number) => `${count} more`,
};
