/** The form in which `monitor.ts` stores its findings, which status then reports. */
import { z } from 'zod';
import { parseProblemCode } from '../../domain/problem-codes.ts';
import { causeSchema } from '../../domain/reason.ts';

const findingSchema = z.object({
  kind: z.enum(['BLOCKED', 'DEGRADED']),
  code: z.string().transform(parseProblemCode),
  message: z.string(),
  cause: causeSchema.optional(),
  subject: z.string(),
  node: z.string().optional(),
  vmid: z.int().optional(),
  vmids: z.array(z.int()).optional(),
  title: z.string(),
  summary: z.string().optional(),
  /** The remedy for a snippet. Replaces the usual one for a missing bridge. */
  advice: z.string().optional(),
  severity: z.enum(['ERROR', 'WARNING', 'INFO']).optional(),
  nodes: z.array(z.string()).optional(),
  /** Commands for root on a node. */
  shellSteps: z.array(z.object({ node: z.string().nullable(), command: z.string() })).optional(),
});

export type ScanFinding = z.output<typeof findingSchema>;

/** Parses `Cluster.scanFindings`. */
export function parseScanFindings(json: string): ScanFinding[] {
  return z.array(findingSchema).parse(JSON.parse(json));
}
