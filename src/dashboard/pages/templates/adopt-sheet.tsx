import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { describeAdoption } from '../../../domain/recovery.ts';
import { getTemplateRole } from '../../../domain/template-role.ts';
import { SelectField } from '../../actions/fields.tsx';
import { ActionSheet, type ActionRequest } from '../../actions/sheets.tsx';
import { mutate } from '../../live/client.ts';
import { graphql, mutation, type ResultOf } from '../../live/graphql.ts';
import { succeeded } from '../../live/outcome.ts';
import { refetchAll } from '../../live/queries.ts';
import type { LineageRow } from './lineage-tree.ts';

const adoptDocument = graphql(mutation('adoptTemplate', 'template { name } effect caution digest'));

type Adoption = ResultOf<typeof adoptDocument>['payload'];

/** Returns the problem that adopting the template would resolve, if any. */
export function findAdoptionCause(row: LineageRow) {
  const { state, integrity } = row;
  if (state === 'MISSING') return undefined;
  if (integrity === 'UNVERIFIED' || integrity === 'MODIFIED') return integrity;
  if (integrity === 'UNTRUSTED' && getTemplateRole(row) === 'original') return integrity;
  return state === 'ORPHANED' && getTemplateRole(row) === 'replica' ? state : undefined;
}

const roleLabels = {
  '': 'Choose a role',
  original: 'Independent original',
  copy: 'Unchanged copy, such as a restored backup',
};

const startLabels = { '': 'Adopt', original: 'Adopt as original', copy: 'Adopt as copy' };

export const adoptionHints = {
  UNVERIFIED:
    'The origin of this template could not be verified. Adopt it only if you trust its contents. A customized clone is an independent original.',
  UNTRUSTED:
    'Adopt this template only if you trust its contents. If it is in a pool, its rebuilds and later versions there are trusted too.',
  MODIFIED:
    'The settings of this copy were edited by hand. If you accept the edits, it is used in place of its original again.',
  ORPHANED: 'The original of this replica was deleted.',
};

const copyWarning =
  'A copy is used in place of its original, and deleted without approval when the original changes or is retired.';

interface AdoptionSheetProps {
  readonly clusterId: string;
  readonly vmid: number;
  /** The empty string leaves the role as it is. Undefined if the user has yet to choose one. */
  readonly role: keyof typeof roleLabels | undefined;
  readonly start?: string;
  readonly children: ComponentChildren;
  onClose(): void;
}

/** Previews and confirms an adoption. The template's name and the effects come from the server's dry run. */
export function AdoptionSheet({ clusterId, vmid, role, start, ...sheet }: AdoptionSheetProps) {
  const [asOriginal, asCopy] = [role === 'original', role === 'copy'];
  const submit = async ({ dryRun, confirm, expectedDigest }: ActionRequest) => {
    if (role === undefined) return { ...succeeded, plan: null };
    const input = { clusterId, vmid, asOriginal, asCopy, dryRun, confirm, expectedDigest };
    const payload = await mutate(adoptDocument, input);
    if (!dryRun) refetchAll();
    return { ...payload, plan: payload.template && payload };
  };
  return (
    <ActionSheet<Adoption>
      {...sheet}
      title={`Adopt template ${vmid}`}
      start={start ?? startLabels[role ?? '']}
      inputs={[role]}
      submit={submit}
      word={({ template, caution }) => ({
        title: `Adopt ${template?.name} (${vmid})`,
        warning: asCopy ? copyWarning : (caution ?? undefined),
        success: `${template?.name} adopted.`,
      })}
      nameToConfirm={() => (asCopy ? String(vmid) : undefined)}
      describe={({ effect }) => effect && <p>{effect}</p>}
    />
  );
}

interface AdoptSheetProps {
  readonly template: LineageRow;
  /** The name of an orphan's original, if it is known. */
  readonly originalName?: string;
  onClose(): void;
}

export function AdoptSheet({ template, originalName, onClose }: AdoptSheetProps) {
  const cause = findAdoptionCause(template);
  const [role, setRole] = useState<keyof typeof roleLabels>(cause === 'ORPHANED' ? 'original' : '');
  return (
    <AdoptionSheet
      clusterId={template.clusterId ?? ''}
      vmid={template.vmid}
      role={cause === 'UNVERIFIED' && role === '' ? undefined : role}
      start={cause === 'MODIFIED' ? 'Accept edits' : undefined}
      onClose={onClose}
    >
      {cause && <p>{adoptionHints[cause]}</p>}
      {cause === 'ORPHANED' && <p>{describeAdoption(template, originalName)}</p>}
      {cause === 'UNVERIFIED' && (
        <SelectField<typeof role>
          name="role"
          label="Role"
          labels={roleLabels}
          value={role}
          change={setRole}
        />
      )}
    </AdoptionSheet>
  );
}
