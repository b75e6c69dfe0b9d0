import { parseProperties } from '../engine/property-string.ts';

/** The flags that each CPU type adds to the one before it. */
const levels = [
  ['qemu64', 'fpu vme de pse sse sse2 lm'],
  ['x86-64-v2', 'pni ssse3 sse4_1 sse4_2 popcnt'],
  ['x86-64-v2-AES', 'aes'],
  ['x86-64-v3', 'fma movbe xsave avx f16c abm bmi1 avx2 bmi2'],
  ['x86-64-v4', 'avx512f avx512dq avx512cd avx512bw avx512vl'],
  ['newest', 'pcid pdpe1gb'],
] as const;

/** Lists the flags of a CPU type, by default those of a new host. The list is empty for other types. */
export function listCpuFlags(type = 'newest'): string[] {
  const included = levels.slice(0, levels.findIndex(([name]) => name === type) + 1);
  return included.flatMap(([, flags]) => flags.split(' '));
}

/** Returns whether QEMU refuses to start a VM on a host that lacks a flag. */
export function needsCpuFlag(config: ReadonlyMap<string, string>, flag: string): boolean {
  const cpu = parseProperties(config.get('cpu') ?? '', 'cputype');
  const [type = 'kvm64', changes = ''] = [cpu.get('cputype'), cpu.get('flags')];
  if (type === 'host' || config.get('kvm') === '0' || changes.includes(`-${flag}`)) return false;
  return changes.includes(`+${flag}`) || listCpuFlags(type).includes(flag);
}
