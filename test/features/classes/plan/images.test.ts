import { describe, expect, it } from 'vitest';
import type { ClassImage } from '../../../../src/domain/class-image.ts';
import type { ImageFacts } from '../../../../src/features/classes/plan/facts.ts';
import { summarizeImages } from '../../../../src/features/classes/plan/image-summary.ts';
import { chooseImage, type ImageRequest } from '../../../../src/features/classes/plan/images.ts';
import { createBaseFacts, generation } from '../support/facts.ts';
import { createBaseImage, createRegistered, createStudents as have } from '../support/images.ts';

const original = { kind: 'ORIGINAL', generation } as const;
const earlier = { kind: 'ORIGINAL', generation: 'earlier' } as const;
const published = { kind: 'PUBLICATION', generation: 'published-1-0123abcd' } as const;
const week = createBaseImage(410, 'week');
const kept = { ...week, kind: 'KEPT', since: 411 } as const;
const infer = (image: ClassImage): ClassImage => ({ ...image, isInferred: true });

const weekBase = createRegistered(410, 'week');
const exam = createRegistered(420, 'exam');
const newerWeek = createRegistered(430, 'week');
const olderWeek = createRegistered(400, 'week');
const unorderedWeek = createRegistered(430, 'week', { hasOrder: false });
const renamed = { ...weekBase, image: { ...week, name: 'last-week' } };
const keptCopy = createBaseFacts(500, 'pve2', { image: kept });
const earlierBase = createBaseFacts(600, 'pve1', { image: earlier });
const publishedBase = createBaseFacts(700, 'pve1', { image: published });
const reopened = { vmid: 9000, generation, reopenedAt: 50 };

function createFacts(change: Partial<ImageFacts>): ImageFacts {
  return { originalName: 'debian', original: { vmid: 9000, generation }, bases: [], students: [], ...change };
}

type Case = [title: string, facts: Partial<ImageFacts>, request?: ImageRequest];

describe('chooseImage', () => {
  it.each<[vmid: number, ...Case]>([
    [9000, 'a new class', {}],
    [410, 'a new class with a base', { bases: [weekBase] }],
    [430, 'a new class with namesakes', { bases: [weekBase, newerWeek] }],
    [430, 'a new class that lost an older namesake', { bases: [newerWeek], lostBase: week }],
    [9000, 'students with the original', { bases: [exam], students: have(original) }],
    [600, 'students with an earlier build', { bases: [earlierBase], students: have(earlier) }],
    [410, 'students with a base', { bases: [weekBase, exam], students: have(week) }],
    [430, 'a newer namesake', { bases: [weekBase, newerWeek], students: have(week, newerWeek.image) }],
    [410, 'a newer namesake without an order', { bases: [weekBase, unorderedWeek], students: have(week) }],
    [430, 'the namesake of a lost base', { bases: [unorderedWeek], students: have(week) }],
    [410, 'a renamed base', { bases: [renamed, newerWeek], students: have(week) }],
    [500, 'a kept copy that was chosen before', { bases: [keptCopy], students: have(week, kept) }],
    [420, 'an answer for unknown images', { bases: [exam], students: have(undefined, exam.image) }],
    [
      410,
      'students who all lost their VMs',
      { bases: [weekBase, exam], absent: [{ number: 1, image: week }] },
    ],
    [9000, 'attached students', { students: have(undefined).map((row) => ({ ...row, managed: false })) }],
    [700, 'a publication', { bases: [exam, publishedBase], publication: published.generation }],
    [410, 'a chosen older namesake', { bases: [weekBase, newerWeek] }, { baseVmid: 410 }],
    [500, 'a chosen kept copy', { bases: [keptCopy], students: have(week) }, { baseVmid: 500 }],
    [9000, 'the chosen original', { students: have(week) }, { baseVmid: 9000 }],
    [9000, 'a refresh', { bases: [weekBase], students: have(week) }, { refresh: true }],
    [
      420,
      'a choice after a lost publication',
      { bases: [exam], publication: 'published-1-a' },
      { baseVmid: 420 },
    ],
    [
      420,
      'the rest of a failed run',
      { bases: [weekBase, exam], students: have(week), absent: [{ number: 2, plannedImage: exam.image }] },
      { missing: [2] },
    ],
    [
      9000,
      'a failed run and a rebuild',
      { absent: [{ number: 1, plannedImage: earlier }] },
      { missing: [1] },
    ],
  ])('gives %i for %s', (...[vmid, , facts, request = {}]) => {
    expect(chooseImage(createFacts(facts), request).vmid).toBe(vmid);
  });

  it.each<Case>([
    ['a new class has several bases', { bases: [weekBase, exam] }],
    ['a new class has namesakes without an order', { bases: [weekBase, unorderedWeek] }],
    ['a new class has lost its base', { lostBase: week }],
    ['a new class has lost one of its bases', { bases: [exam], lostBase: week }],
    ['a new class has only kept copies', { bases: [keptCopy] }],
    ['the students’ base is gone', { bases: [exam], students: have(week) }],
    ['only its kept copy is left', { bases: [keptCopy], students: have(week) }],
    ['only an older namesake is left', { bases: [olderWeek], students: have(week) }],
    ['their build is gone', { students: have(earlier) }],
    ['their original was edited as a VM', { original: reopened, students: have(original) }],
    ['the students differ', { bases: [weekBase], students: have(week, original) }],
    ['an image is unknown', { students: have(undefined, infer(original)) }],
    ['the publication is gone', { students: have(original), publication: published.generation }],
    ['the chosen original is unusable', { original: undefined, bases: [exam] }, { baseVmid: 9000 }],
    ['the choice is no template of the class', {}, { baseVmid: 123 }],
    ['a choice contradicts a refresh', { bases: [exam] }, { baseVmid: 420, refresh: true }],
    [
      'a publication applies',
      { bases: [exam, publishedBase], publication: published.generation },
      { baseVmid: 420 },
    ],
    [
      'a failed run’s base is gone',
      { bases: [exam], absent: [{ number: 1, plannedImage: week }] },
      { missing: [1] },
    ],
  ])('asks if %s', (...[, facts, request = {}]) => {
    expect(() => chooseImage(createFacts(facts), request)).toThrow(
      expect.objectContaining({ code: 'INVALID_INPUT', field: ['baseVmid'] }),
    );
  });

  it('refuses a refresh without the original', () => {
    const facts = createFacts({ original: undefined, bases: [earlierBase], students: have(earlier) });
    expect(() => chooseImage(facts, { refresh: true })).toThrow(
      expect.objectContaining({ code: 'SOURCE_NOT_FOUND' }),
    );
  });

  it.each([
    [10, 600],
    [60, 9000],
  ])('tells a base of time %i from an original that was edited as a VM', (copiedAt, vmid) => {
    const bases = [createBaseFacts(600, 'pve1', { copiedAt })];
    expect(chooseImage(createFacts({ original: reopened, bases, students: have(original) }), {}).vmid).toBe(
      vmid,
    );
  });
});

describe('summarizeImages', () => {
  it('marks those who have another image, and lists what is left', () => {
    const summary = summarizeImages(createFacts({ bases: [keptCopy], students: have(week, original, kept) }));
    expect(summary).toMatchObject({ name: 'week (410)', choices: [{ baseVmid: 500 }, { baseVmid: 9000 }] });
    expect([...summary.others]).toEqual([[10_081, 'the original debian (9000)']]);
    expect(summary.warning).toBeDefined();
  });

  it('does not warn of several bases before the first deployment', () => {
    expect(summarizeImages(createFacts({ bases: [weekBase, exam] })).warning).toBeUndefined();
  });
});
