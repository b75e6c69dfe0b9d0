import type { GuestState } from '../../../src/simulator/state.ts';

/** Describes what a guest's firewall does, in any order of its aliases and IP sets. It is empty if there is none. */
export function describeFirewall({ firewall }: Pick<GuestState, 'firewall'>): string {
  const { options = {}, rules = [], aliases = [], ipsets = [] } = firewall ?? {};
  const format = (item: object) => Object.entries(item).map(String).sort().join(' ');
  const members = ipsets.map(({ name, entries }) => `${name}: ${entries.map(format).sort().join('; ')}`);
  const lines = [format(options), ...rules.map(format), ...aliases.map(format).sort(), ...members.sort()];
  return lines.some(Boolean) ? `firewall [${lines.filter(Boolean).join(' | ')}]` : '';
}
