import { expect, test } from 'vitest';
import { findMissingBridges } from '../../../src/features/doctor/bridge-monitor.ts';
import { unknownFacts } from '../../../src/inventory/cluster-facts.ts';

test.each(['lan', 'other'])(
  'a summary stays short, and the message names all nodes and templates (one node lists %s)',
  (listed) => {
    const sources = Array.from({ length: 20 }, (_, vmid) => ({ vmid, name: `t${vmid}`, assignedName: null }));
    const nodes = Array.from({ length: 32 }, (_, index) => `pve${index}`);
    const uses = sources.flatMap((source) => nodes.map((node) => ({ source, node, bridge: 'lan' })));
    const bridges = new Map(nodes.map((node) => [node, new Set(['vmbr0'])]));
    bridges.set('builder', new Set([listed]));
    const [finding, ...others] = findMissingBridges(uses, { ...unknownFacts, bridges }, []);
    expect(others).toEqual([]);
    expect(finding?.summary?.split(' ').length).toBeLessThanOrEqual(40);
    expect(finding?.message.split(/[ ,]+/)).toEqual(expect.arrayContaining([...nodes, 't19', 'lan']));
  },
);
