import { expect, test } from 'vitest';
import { findMissingBridges } from '../../../src/features/doctor/bridge-monitor.ts';

test('the summary of a bridge that many nodes and templates lack stays short, and the message names them all', () => {
  const sources = Array.from({ length: 20 }, (_, vmid) => ({ vmid, name: `t${vmid}`, assignedName: null }));
  const nodes = Array.from({ length: 32 }, (_, index) => `pve${index}`);
  const uses = sources.flatMap((source) => nodes.map((node) => ({ source, node, bridge: 'lan' })));
  const bridges = new Map(nodes.map((node) => [node, new Set(['vmbr0'])]));
  const [finding, ...others] = findMissingBridges(uses, { bridges, hiddenBridges: new Set() }, []);
  expect(others).toEqual([]);
  expect(finding?.summary?.split(' ').length).toBeLessThanOrEqual(40);
  expect(finding?.message.split(/[ ,]+/)).toEqual(expect.arrayContaining([...nodes, 't19', 'lan']));
});
