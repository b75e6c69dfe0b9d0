import { z } from 'zod';
import { HubError } from '../../lib/hub-error.ts';

/** The fields of a Proxmox task ID (UPID). */
export interface Upid {
  node: string;
  pid: number;
  /** Start time of the task's worker process, in clock ticks since the node booted. */
  processStart: number;
  /** The task's start time, in epoch seconds. */
  startTime: number;
  /** The task type, such as `qmclone`, `qmigrate`, `qmtemplate` or `qmdestroy`. */
  type: string;
  /** ID of the resource that the task acts on, usually a VMID (the source of a clone). May be empty. */
  id: string;
  /** The user or token ID, such as `root@pam!hub`. */
  user: string;
}

const pattern =
  /^UPID:([a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?):([0-9A-Fa-f]{8}):([0-9A-Fa-f]{8,9}):([0-9A-Fa-f]{8}):([^:\s]+):([^:\s]*):([^:\s]+):$/;

/** Parses a UPID. Throws a `HubError` with code `BAD_UPID` if it is malformed. */
export function parseUpid(upid: string): Upid {
  const [, node, pid, processStart, startTime, type, id, user] = pattern.exec(upid) ?? [];
  if (node === undefined) {
    throw new HubError(
      'BAD_UPID',
      `"${upid}" is not a valid Proxmox task ID (UPID:node:pid:pstart:time:type:id:user:).`,
    );
  }
  return {
    node,
    pid: hex(pid),
    processStart: hex(processStart),
    startTime: hex(startTime),
    type: String(type),
    id: String(id),
    user: String(user),
  };
}

/** Returns whether a task, such as `hastart`, only records a request that the HA manager carries out later. */
export function isHaRequest(upid: string): boolean {
  return parseUpid(upid).type.startsWith('ha');
}

export function isUpid(text: string): boolean {
  return pattern.test(text);
}

/** Response schema for requests that start a task. */
export const upidSchema = z.string().regex(pattern, 'is not a task ID (UPID:…)');

function hex(digits: string | undefined): number {
  return Number.parseInt(String(digits), 16);
}
