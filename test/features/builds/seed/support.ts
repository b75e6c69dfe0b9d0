import { parse } from 'yaml';
import { z } from 'zod';

const commandsSchema = z.array(z.union([z.string(), z.array(z.string())]));
const userDataSchema = z.looseObject({
  bootcmd: commandsSchema,
  runcmd: commandsSchema,
  power_state: z.looseObject({ mode: z.string(), condition: z.string() }),
});

export type UserData = z.infer<typeof userDataSchema>;

/** Parses the user data of a seed as YAML 1.1, like cloud-init. The file is contiguous and padded with zero bytes. */
export function readUserData(seed: Uint8Array): UserData {
  const text = Buffer.from(seed).toString();
  const [userData = ''] = text.slice(text.indexOf('#cloud-config\n')).split('\0');
  return userDataSchema.parse(parse(userData, { version: '1.1' }));
}
