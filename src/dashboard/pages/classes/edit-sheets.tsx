import { useState } from 'preact/hooks';
import { bindForm, CheckField, TextField } from '../../actions/fields.tsx';
import { parseList } from '../../actions/input-parsers.ts';
import { FormSheet } from '../../actions/sheets.tsx';
import { mutate } from '../../live/client.ts';
import { hasFailed } from '../../live/outcome.ts';
import { classFieldTexts } from './class-form.ts';
import { checkClassName } from './class-names.ts';
import { updateClassDocument, updateStudentDocument, type ClassView, type Machine } from './documents.ts';

export function EditClassSheet({ classView, onClose }: { classView: ClassView; onClose: () => void }) {
  const { name, teacher, teacherAccess, description, nodes, start, dhcp, allowFullClones } = classView;
  const [form, setForm] = useState({
    name,
    teacher: teacher ?? '',
    teacherAccess: teacherAccess ?? '',
    description: description ?? '',
    nodes: nodes.join(', '),
    start,
    dhcp,
    allowFullClones,
  });
  const bind = bindForm(form, setForm, classFieldTexts);
  const save = async () => {
    // A class that already shares its name must remain editable.
    if (form.name.trim() !== name) {
      const check = await checkClassName({ ...classView, name: form.name });
      if (hasFailed(check)) return check;
    }
    // Setting the access needs every VM's node to be online, which the other settings do not.
    const access = form.teacherAccess === (teacherAccess ?? '') ? null : form.teacherAccess.trim();
    const input = {
      ...form,
      classId: classView.databaseId,
      nodes: parseList(form.nodes),
      teacherAccess: access,
    };
    return mutate(updateClassDocument, input);
  };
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
  const initial = { name: student.assignedTo ?? '', proxmoxUser: student.proxmoxUser ?? '' };
  const [form, setForm] = useState(initial);
  const bind = bindForm(form, setForm, studentFieldTexts);
  const ifChanged = (field: keyof typeof form) =>
    form[field] === initial[field] ? null : form[field].trim();
  const save = () => {
    const input = {
      classId,
      number: student.number,
      name: ifChanged('name'),
      proxmoxUser: ifChanged('proxmoxUser'),
    };
    return mutate(updateStudentDocument, input);
  };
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
