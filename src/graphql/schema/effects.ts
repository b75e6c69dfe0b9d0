import type { Effect } from '../../features/previews/index.ts';
import { builder, defineEnum } from './builder.ts';

const EffectKind = defineEnum<Effect['kind']>('ChangeEffectKind', {
  description: 'What happens to a template or a channel.',
  values: {
    LOST_CHANNEL: 'Lookups of a channel find no template in the cluster.',
    DELETION: 'A template is deleted.',
    MOVED_CHANNEL: 'A channel points to another version.',
    RENAME: 'A template gets another name in Proxmox.',
    TAGS: 'A template gains or loses tags.',
  },
});

export const EffectRef = builder.objectRef<Effect>('ChangeEffect').implement({
  description:
    'Something that saving a policy or family leads to, and that would not happen otherwise, or only later.',
  fields: (t) => ({
    kind: t.expose('kind', { type: EffectKind, description: 'What happens.' }),
    clusterId: t.exposeString('clusterId', { description: 'The cluster in which it happens.' }),
    vmid: t.exposeInt('vmid', { nullable: true, description: 'VMID of the template. Null for a channel.' }),
    at: t.expose('at', { type: 'DateTime', description: 'The earliest time at which it happens.' }),
    message: t.exposeString('message', { description: 'What happens and when, for people.' }),
  }),
});

export const effectsDescription =
  'The deletions, renames, and changes of tags and channels that saving leads to, now or after a waiting period. Set only in a dry run.';
