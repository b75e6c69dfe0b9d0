import { z } from 'zod';

const fields = z.record(z.string(), z.union([z.string(), z.number()]));

/** The fields of a rule, an alias, an IP set's entry or the options, as the API names them. */
export type FirewallFields = Readonly<z.output<typeof fields>>;

/** A guest's firewall file, `/etc/pve/firewall/<vmid>.fw`. */
export const firewallSchema = z.object({
  options: fields.default({}),
  rules: z.array(fields).default([]),
  aliases: z.array(fields).default([]),
  ipsets: z
    .array(
      z.object({ name: z.string(), comment: z.string().optional(), entries: z.array(fields).default([]) }),
    )
    .default([]),
});

/** It is replaced and never modified, so guests and backups can share one. */
export type Firewall = Readonly<z.output<typeof firewallSchema>>;

export const emptyFirewall: Firewall = firewallSchema.parse({});

const names = z.array(z.string()).default([]);

/** The names that guests' rules can use from the datacenter's firewall. */
export const datacenterFirewallSchema = z.object({ groups: names, ipsets: names, aliases: names });
