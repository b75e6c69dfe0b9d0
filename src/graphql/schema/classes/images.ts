import type { ImageChoice } from '../../../features/classes/index.ts';
import { builder } from '../builder.ts';

const ImageChoiceRef = builder.objectRef<ImageChoice>('ClassImageChoice').implement({
  description: 'An image that the students of a class can get.',
  fields: (t) => ({
    baseVmid: t.exposeInt('baseVmid', { description: 'The `baseVmid` with which a request chooses it.' }),
    name: t.exposeString('name', { description: 'Human-readable name.' }),
  }),
});

builder.prismaObjectFields('Class', (t) => ({
  image: t.string({
    nullable: true,
    select: { id: true },
    description:
      'Human-readable name of the image that most students have. Null without student VMs that Template Hub made, and for a deleted class.',
    resolve: async ({ id }, _args, { loaders }) => (await loaders.classImages.load(id))?.name,
  }),
  imageChoices: t.field({
    type: [ImageChoiceRef],
    select: { id: true },
    description:
      'The images that a request can choose, as of the last scan. Empty while a publication applies.',
    resolve: async ({ id }, _args, { loaders }) => (await loaders.classImages.load(id))?.choices ?? [],
  }),
  imageWarning: t.string({
    nullable: true,
    select: { id: true },
    description:
      'Set if the image of new and reset students is gone or not known, or the students have different ones. A request must then choose.',
    resolve: async ({ id }, _args, { loaders }) => (await loaders.classImages.load(id))?.warning,
  }),
}));

builder.prismaObjectFields('ClassMachine', (t) => ({
  otherImage: t.string({
    nullable: true,
    select: { classId: true, vmid: true, state: true },
    description: 'Human-readable name of a student’s image, if that is not `Class.image`.',
    resolve: async ({ classId, vmid, state }, _args, { loaders }) =>
      vmid === null || state !== 'PRESENT'
        ? null
        : (await loaders.classImages.load(classId))?.others.get(vmid),
  }),
}));
