/** The part of the setup that explains how to create the API token, and asks for it. */
import { z } from 'zod';
import { clusterEntrySchema } from '../../../config/cluster-entry.ts';
import { formatToken, type TokenId } from '../../../domain/account.ts';
import { hasBehavior } from '../../../proxmox/versions.ts';
import { writeBlocks } from '../../output/writer.ts';
import { account, formatSetupCommands } from './goals.ts';
import { promptChoice, promptText, type Goal, type SetupContext } from './prompts.ts';

/** The policy cannot be read before there is a token, so the advice follows the words of Proxmox's refusals. */
const tokenPolicyAdvice = [
  'If a "datacenter token policy" refuses the last command, change it:',
  '- for privilege separation, use "--privsep 1". The setup then prints the roles',
  '  to give the token.',
  '- for an expiration date, add "--expire $(date -d \'+30 days\' +%s)", with as',
  '  many days as the policy allows.',
  '',
];

export async function printAccountCommands(
  context: SetupContext,
  goals: ReadonlySet<Goal>,
  detected: string | undefined,
): Promise<void> {
  const version =
    detected ??
    (await promptChoice(context, 'Which Proxmox VE version does the cluster run?', [
      ['9', 'Proxmox VE 9'],
      ['8', 'Proxmox VE 8'],
    ]));
  writeBlocks(context, [
    '',
    `Paste this into a root shell on one node of the Proxmox VE ${version} cluster:`,
    '',
    ...formatSetupCommands(goals, version).map((line) => `  ${line}`),
    '',
    ...(hasBehavior(version, 'tokenPolicy') ? tokenPolicyAdvice : []),
    'If you already have a token, enter it instead. A second paste only reports',
    'what already exists. If you lost the secret, first run:',
    `"pveum user token remove ${account.user} ${account.id}".`,
    '',
  ]);
}

export function promptToken(
  context: SetupContext,
  provided: string | undefined,
  id: TokenId = account,
): Promise<string> {
  const message = 'API token: the "value" that pveum printed, or user@realm!id=secret';
  return promptText(context, {
    message,
    option: 'PVE_TOKEN',
    provided,
    schema: createTokenSchema(id),
    isSecret: true,
  });
}

/** Creates a parser for a complete API token, or only the secret that `pveum` prints for the token `id`. */
function createTokenSchema(id: TokenId) {
  return z
    .string()
    .trim()
    .transform((text) => (z.guid().safeParse(text).success ? formatToken({ ...id, secret: text }) : text))
    .pipe(clusterEntrySchema.shape.token.unwrap());
}
