import { bindForm, CheckField, TextField } from '../../actions/fields.tsx';
import { parseList } from '../../actions/input-parsers.ts';
import { FormSheet } from '../../actions/sheets.tsx';
import { useEdits } from '../../actions/use-edits.ts';
import { mutate } from '../../live/client.ts';
import { hasFailed } from '../../live/outcome.ts';
import { classFieldTexts } from './class-form.ts';
import { checkClassName } from './class-names.ts';
import { updateClassDocument, updateStudentDocument, type ClassView, type Machine } from './documents.ts';

const parseNodes = (text: string | undefined) => (text === undefined ? undefined : parseList(text));

export function EditClassSheet({ classView, onClose }: { classView: ClassView; onClose: () => void }) {
  const { name, teacher, teacherAccess, description, nodes, start, dhcp, allowFullClones } = classView;
  const edits = useEdits({
    name,
    teacher: teacher ?? '',
    teacherAccess: teacherAccess ?? '',
    description: description ?? '',
    nodes: nodes.join(', '),
    start,
    dhcp,
    allowFullClones,
  });
  const bind = bindForm(edits.form, edits.change, classFieldTexts);
  const save = () =>
    edits.save(async (changes, expected) => {
      // A class that already shares its name must remain editable.
      if (changes.name !== undefined && changes.name.trim() !== name) {
        const check = await checkClassName({ ...classView, name: changes.name });
        if (hasFailed(check)) return check;
      }
      const input = { classId: classView.databaseId, ...changes, nodes: parseNodes(changes.nodes) };
      return mutate(updateClassDocument, {
        ...input,
        expected: { ...expected, nodes: parseNodes(expected.nodes) },
      });
    });
  return (
    <FormSheet title="Edit class" start="Save class" success="Class saved." action={save} onClose={onClose}>
      <TextField {...bind('name')} isRequired />
      <TextField {...bind('teacher')} />
      <TextField {...bind('teacherAccess')} />
      <TextField {...bind('description')} />
      <TextField
        {...bind('nodes')}
        hint="Comma-separated. Leave empty to use all nodes that replication allows. Existing VMs are not moved."
      />
      <CheckField {...bind('start')} />
      <CheckField {...bind('dhcp')} />
      <CheckField {...bind('allowFullClones')} />
    </FormSheet>
  );
}

interface EditStudentProps {
  readonly classId: number;
  readonly student: Machine & { readonly number: number };
  onClose(): void;
}

const studentFieldTexts = {
  name: ['Name', 'An existing VM keeps its name in Proxmox.'],
  proxmoxUser: [
    'Proxmox user',
    'For example anna@pve. This user gets access to the VM in place of the previous user.',
  ],
} as const;

export function EditStudentSheet({ classId, student, onClose }: EditStudentProps) {
  const edits = useEdits({ name: student.assignedTo ?? '', proxmoxUser: student.proxmoxUser ?? '' });
  const bind = bindForm(edits.form, edits.change, studentFieldTexts);
  const save = () =>
    edits.save((changes, expected) =>
      mutate(updateStudentDocument, { classId, number: student.number, ...changes, expected }),
    );
  return (
    <FormSheet
      title="Edit student"
      start="Save student"
      success="Student saved."
      action={save}
      onClose={onClose}
    >
      <TextField {...bind('name')} />
      <TextField {...bind('proxmoxUser')} />
    </FormSheet>
  );
}
