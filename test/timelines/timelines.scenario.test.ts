/**
 * Compares the writes of a server with default settings to the text files in this folder. After an intended change, run
 * `npm run test:scenarios -- test/timelines --update`, and review the difference.
 */
import { expect, onTestFinished, test } from 'vitest';
import { Administrator } from '../workflows/support/administrator.ts';
import { createClass, lookUp, registerBase } from '../workflows/support/classes.ts';
import type { Template } from '../workflows/support/observer.ts';
import { openSimulatedLab } from '../workflows/support/simulated-lab.ts';
import { Timeline } from './timeline.ts';

const name = 'noble';
const minuteMs = 60_000;
const maxLines = 60;
/** The recording continues for this long, so that it shows late and repeated writes. */
const aftermathMinutes = 10;

const legend = [
  'Template Hub ("hub") has default settings. The nodes pve1 to pve3 each have a local LVM-thin storage, "data".',
  'Time is simulated, and the disk is tiny. "description" holds the notes, in which a marker names the original.',
  '"digest" makes Proxmox reject a write if someone else has changed the guest.',
  'To update this file: npm run test:scenarios -- test/timelines --update',
];

async function openRecordedLab() {
  let timeline: Timeline | undefined;
  const lab = await openSimulatedLab({
    onRequest: (request, response) => timeline?.record(request, response),
  });
  onTestFinished(() => lab.close());
  return {
    admin: new Administrator(lab, { kind: 'qemu', replicaSuffix: '-replica' }),
    startTimeline: (title: string): Timeline => {
      timeline = new Timeline([title, ...legend], () => lab.now());
      return timeline;
    },
  };
}

/** Waits for a fixed time, so that the seconds of a timeline do not depend on how often the observer looks. */
async function makeReplicatedTemplate(admin: Administrator): Promise<Template> {
  const template = await admin.make({ name });
  await admin.lab.sleep(3 * minuteMs);
  return template;
}

async function finishTimeline({ lab }: Administrator, timeline: Timeline): Promise<string> {
  await lab.sleep(aftermathMinutes * minuteMs);
  timeline.note(`The recording ends ${aftermathMinutes} minutes later.`);
  const text = timeline.format();
  expect(text.trimEnd().split('\n').length).toBeLessThanOrEqual(maxLines);
  return text;
}

test('the first replication follows its timeline', async () => {
  const { admin, startTimeline } = await openRecordedLab();

  const timeline = startTimeline('The first replication: a new template reaches every node.');
  timeline.note('The administrator makes a template on pve1.');
  await admin.make({ name });
  timeline.note(
    'After a minute without edits, each other node gets a linked clone, which is migrated, converted and named.',
  );
  await admin.expectServed();
  timeline.note('Every node now offers the template.');

  await expect(await finishTimeline(admin, timeline)).toMatchFileSnapshot('first-replication.txt');
});

test('a rebuild follows its timeline', async () => {
  const { admin, startTimeline } = await openRecordedLab();
  const original = await makeReplicatedTemplate(admin);

  const timeline = startTimeline(
    'A rebuild: a template that has replicas on pve2 and pve3 gets a new image.',
  );
  timeline.note('The administrator deletes the template, and makes another with the same name and VMID.');
  await admin.delete(original);
  await admin.make({ name, vmid: original.vmid });
  timeline.note(
    'Template Hub copies the new image. Each old replica keeps its name until its replacement is ready.',
  );
  await admin.expectServed();
  timeline.note(
    'Every node now offers the new image. One old replica stays, so that the rebuild can be undone.',
  );

  await expect(await finishTimeline(admin, timeline)).toMatchFileSnapshot('rebuild.txt');
});

test('a registration with copies follows its timeline', async () => {
  const { admin, startTimeline } = await openRecordedLab();
  const { lab } = admin;
  const original = await makeReplicatedTemplate(admin);
  const base = { name: 'lesson-base', vmid: admin.takeVmid() };
  const sourceVmid = original.vmid;
  const lesson = await createClass(admin, { name: 'lesson', sourceVmid, firstVmid: admin.takeVmid() });

  const timeline = startTimeline('A registration: the template of a class, its base, reaches every node.');
  timeline.note(
    'The administrator clones a template, prepares the clone for the class "lesson", and converts it.',
  );
  const clone = await admin.makeFullClone(original, base.name, base.vmid);
  await lab.writeLabel(clone, 'exercises');
  await admin.convert(clone);
  timeline.note('The administrator calls registerClassTemplate with replicate: true.');
  await registerBase(admin, { classId: lesson.databaseId, vmid: base.vmid, sourceVmid });
  for (const node of lab.nodes) {
    const vmid = await lookUp(lab, base, node);
    expect(vmid && (await lab.readLabel({ kind: 'qemu', node, vmid }))).toBe('exercises');
  }
  timeline.note('Every node now offers the base.');

  await expect(await finishTimeline(admin, timeline)).toMatchFileSnapshot('registration.txt');
});
