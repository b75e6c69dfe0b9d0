import { z } from 'zod';
import type {
  ChangeKind,
  HubEvent,
  HubEventKind,
  TemplateChange,
  WebhookFormat,
} from '../../prisma/types.ts';
import { groupByHost } from '../domain/host-commands.ts';
import { introduceCommands } from '../domain/remedy-commands.ts';
import { toSingleLine } from '../telemetry/printable.ts';

/** A human-readable description of a change or event. */
export interface Notification {
  /**
   * One line of plain text, followed by a line each for Proxmox's error, and the label and the caution of the commands.
   * It contains text from Proxmox, so it must be escaped for the receiver.
   */
  readonly text: string;
  /** Commands that fix the cause. They get lines of their own, which `text` cannot imitate. */
  readonly commands?: readonly string[];
  /** The dashboard page with the details, relative to the dashboard's URL. */
  readonly page: string;
  readonly isUrgent?: boolean;
}

export const testNotification: Notification = {
  text: 'This is a test notification from Template Hub.',
  page: '',
};

const changePhrases: Readonly<Record<ChangeKind, string>> = {
  DISCOVERED: 'was discovered',
  MOVED: 'was moved',
  RENAMED: 'was renamed',
  MISSING: 'was deleted',
  REAPPEARED: 'has reappeared',
  REPLICATED: 'was created as a replica',
  RECOVERED: 'was recovered',
  REBUILT: 'was rebuilt',
  OUTDATED: 'is outdated because its original has changed',
  MODIFIED: 'was modified',
  REVOKED: 'was revoked',
  UNREVOKED: 'is no longer revoked',
  ORPHANED: 'remains, but its original was deleted',
  REGISTERED: 'was registered',
  REMOVED: 'was removed',
  UNTRACKED_FOUND: 'was found but is not tracked',
};

export function describeChange(change: TemplateChange): Notification {
  const { kind, clusterId, vmid, name, node, fromNode, detail } = change;
  const address = [`VMID ${vmid}`, node && `on ${node}`, clusterId && `in cluster ${clusterId}`];
  const subject = `Template ${name} (${address.filter(Boolean).join(' ')})`;
  const source = kind === 'MOVED' && fromNode !== null ? ` from ${fromNode}` : '';
  const hasPage = clusterId !== null && !['MISSING', 'REMOVED', 'UNTRACKED_FOUND'].includes(kind);
  return {
    text: toSentence(`${subject} ${changePhrases[kind]}${source}`, detail),
    page: hasPage ? `templates/${encodeURIComponent(clusterId)}/${vmid}` : 'changes',
  };
}

const eventDescriptions: Readonly<Record<HubEventKind, (event: HubEvent) => Notification>> = {
  CLUSTER_UNREACHABLE: (event) => describeCluster(event, 'is unreachable'),
  CLUSTER_CERTIFICATE_CHANGED: (event) => describeCluster(event, 'presented an untrusted certificate'),
  CLUSTER_AUTH_FAILED: (event) => describeCluster(event, 'rejected the credentials'),
  CLUSTER_RECOVERED: (event) => describeCluster(event, 'is reachable again'),
  RUN_FINISHED: (event) => {
    const phrase = event.outcome === 'BLOCKED' ? 'could not make all required copies' : 'succeeded';
    return describeRun(event, event.outcome === 'CANCELLED' ? 'was cancelled' : phrase);
  },
  RUN_FAILED: (event) => describeRun(event, event.outcome === 'PARTIAL' ? 'partially failed' : 'failed'),
  VERSION_DISCOVERED: describeFamily,
  VERSION_READY: describeFamily,
  VERSION_REVOKED: describeFamily,
  CHANNEL_MOVED: describeFamily,
  PROBLEM_OPENED: describeProblem,
  PROBLEM_RESOLVED: describeProblem,
};

export function describeEvent(event: HubEvent): Notification {
  return eventDescriptions[event.kind](event);
}

function describeCluster({ kind, clusterId, message }: HubEvent, phrase: string): Notification {
  return {
    text: toSentence(`Cluster ${clusterId} ${phrase}`, message),
    page: `clusters/${encodeURIComponent(clusterId ?? '')}`,
    isUrgent: kind !== 'CLUSTER_RECOVERED',
  };
}

function describeRun({ kind, runId, clusterId, family, message }: HubEvent, phrase: string): Notification {
  const subject = family === null ? `Run ${runId}` : `Build run ${runId} of family ${family}`;
  return {
    text: toSentence(`${subject} in cluster ${clusterId} ${phrase}`, message),
    page: `runs/${runId}`,
    isUrgent: kind === 'RUN_FAILED',
  };
}

function describeFamily({ kind, family, message }: HubEvent): Notification {
  return {
    text: toSentence(message ?? `Family ${family} has changed`, null),
    page: `families/${encodeURIComponent(family ?? '')}`,
    isUrgent: kind === 'VERSION_REVOKED',
  };
}

const problemSchema = z.looseObject({
  title: z.string(),
  severity: z.string(),
  nodes: z.array(z.string()),
  summary: z.string(),
  proxmoxError: z.string().optional(),
  failedNode: z.string().optional(),
  commands: z.array(z.string()),
  /** Absent if no remedy was recorded with the problem. */
  remedy: z.object({ label: z.string(), caution: z.string().nullable() }).optional(),
  recovered: z.boolean().optional(),
});

/** Parses the `problem` column of a problem event. */
export function parseEventProblem({ problem }: HubEvent): z.output<typeof problemSchema> {
  return problemSchema.parse(JSON.parse(problem ?? 'null'));
}

function describeProblem(event: HubEvent): Notification {
  const { kind, clusterId, message } = event;
  const problem = parseEventProblem(event);
  const { title, severity, nodes, summary, proxmoxError, failedNode, recovered } = problem;
  const heading = [
    title,
    nodes.length > 0 && `on ${failedNode ?? nodes.join(', ')}`,
    clusterId && `in cluster ${clusterId}`,
  ]
    .filter(Boolean)
    .join(' ');
  if (kind === 'PROBLEM_RESOLVED') {
    const present = `${message?.replace(/\.$/, '')} (was: ${heading})`;
    return { text: toSentence(recovered === false ? 'No longer reported' : 'Resolved', present), page: '' };
  }
  // A failure's message is mostly Proxmox's error. Only its summary says what users lack, and on which nodes.
  const text = proxmoxError
    ? `${toSentence(heading, summary)}\nProxmox: ${toSingleLine(proxmoxError)}`
    : toSentence(heading, message);
  return { ...addRemedy(text, problem), page: '', isUrgent: severity === 'ERROR' };
}

/** Adds a remedy in full or not at all: a command that is truncated, altered or without its condition could do harm. */
function addRemedy(
  statement: string,
  { remedy, commands }: Pick<z.output<typeof problemSchema>, 'remedy' | 'commands'>,
): Pick<Notification, 'text' | 'commands'> {
  if (!remedy || commands.length === 0) return { text: statement };
  const text = [statement, ...introduceCommands(statement, remedy).map((line) => toSingleLine(line))].join(
    '\n',
  );
  const script = groupByHost(commands).flatMap(({ heading, lines }) => [`# ${heading}`, ...lines]);
  const fits = [text, ...script].join('\n').length <= maxLengthWithRemedy;
  const isIntact = commands.every((command) => !/[`\p{Cc}\p{Zl}\p{Zp}]/u.test(command));
  return fits && isIntact ? { text, commands: script } : { text: statement };
}

/**
 * Maximum length of a notification's text. Leaves room for escapes and the link within Discord's 2000
 * characters and ntfy's 4096 bytes.
 */
const maxTextLength = 700;

/** The same limit for a text with a remedy, whose fixed wording and commands need no escapes. */
const maxLengthWithRemedy = 1000;

function toSentence(summary: string, detail: string | null): string {
  const text = toSingleLine(detail ? `${summary}: ${detail}` : summary);
  if (text.length > maxTextLength) return `${text.slice(0, maxTextLength).toWellFormed()}…`;
  return /[.!?]$/.test(text) ? text : `${text}.`;
}

/**
 * Builds the request for a chat or push service. The text cannot mention users, disguise a link or start a code block.
 *
 * @param dashboardUrl - Absolute URL that ends with a slash. Without a URL, the link is omitted.
 * @see https://docs.slack.dev/messaging/formatting-message-text
 * @see https://discord.com/developers/docs/resources/webhook#execute-webhook
 * @see https://docs.ntfy.sh/publish/
 * @see https://gotify.net/docs/msgextras
 */
export function formatNotification(
  format: Exclude<WebhookFormat, 'JSON'>,
  notification: Notification,
  dashboardUrl: string | undefined,
): NotificationRequest {
  return formatters[format](notification, dashboardUrl && `${dashboardUrl}${notification.page}`);
}

interface NotificationRequest {
  readonly body: string;
  readonly headers?: Readonly<Record<string, string>>;
}

type Formatter = (notification: Notification, link: string | undefined) => NotificationRequest;

const formatters: Readonly<Record<Exclude<WebhookFormat, 'JSON'>, Formatter>> = {
  SLACK: ({ text, commands }, link) => ({
    body: JSON.stringify({
      text:
        escapeSlack(text) +
        (link ? ` <${link}|Open in Template Hub>` : '') +
        escapeSlackMarkup(toCodeBlock(commands)),
    }),
  }),
  DISCORD: ({ text, commands }, link) => ({
    body: JSON.stringify({
      content:
        text.replaceAll(/[\\*_~`|<[\]]/g, '\\$&') + (link ? `\n<${link}>` : '') + toCodeBlock(commands),
      allowed_mentions: { parse: [] },
    }),
  }),
  GOTIFY: ({ isUrgent, ...content }, link) => ({
    body: JSON.stringify({
      title: 'Template Hub',
      message: toPlainText(content, link),
      // The Android app makes a sound from priority 4, and also pops up from 8.
      priority: isUrgent ? 8 : 5,
      ...(link && { extras: { 'client::notification': { click: { url: link } } } }),
    }),
  }),
  NTFY: ({ isUrgent, ...content }, link) => ({
    body: toPlainText(content, link),
    headers: {
      'content-type': 'text/plain; charset=utf-8',
      title: 'Template Hub',
      ...(link && { click: link }),
      ...(isUrgent && { 'x-priority': 'high', tags: 'warning' }),
    },
  }),
};

function toPlainText({ text, commands = [] }: Notification, link: string | undefined): string {
  return [text, ...(link ? [link] : []), ...(commands.length > 0 ? ['', ...commands] : [])].join('\n');
}

function toCodeBlock(commands: readonly string[] = []): string {
  return commands.length > 0 ? ['', '```', ...commands, '```'].join('\n') : '';
}

/** Leaves `>` as it is, because compatible services do not decode entities in a code block. */
function escapeSlackMarkup(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
}

function escapeSlack(text: string): string {
  // Slack has no escape for a backtick.
  const escaped = escapeSlackMarkup(text).replaceAll('>', '&gt;').replaceAll('`', "'");
  // Slack-compatible services also interpret `@channel` and `[label](url)`. A zero-width space disables both.
  return escaped.replaceAll(/(?<![a-z\d])@|\](?=\()/gi, '$&\u200B');
}
