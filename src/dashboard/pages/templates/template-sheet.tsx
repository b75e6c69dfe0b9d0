import { PreviewFeedback } from '../../actions/feedback.tsx';
import { FormSheet, type FormSheetProps } from '../../actions/sheets.tsx';
import { usePreview, type PreviewResult } from '../../actions/use-preview.ts';
import { send } from '../../live/client.ts';
import { graphql } from '../../live/graphql.ts';
import { fail, isStale, succeeded, type Outcome } from '../../live/outcome.ts';

const digestDocument = graphql(`
  query TemplateDigest($clusterId: String!, $vmid: Int!) {
    template(clusterId: $clusterId, vmid: $vmid) {
      digest
    }
  }
`);

interface TemplateSheetProps extends Omit<FormSheetProps, 'action' | 'digest' | 'isIncomplete'> {
  readonly template: { readonly clusterId: string; readonly vmid: number };
  action(expectedDigest: string): Promise<Outcome>;
}

/** Confirms an action on a template that the page knows only by its VMID. Nothing is sent without the template's digest. */
export function TemplateSheet({ template, action, children, ...sheet }: TemplateSheetProps) {
  const preview = usePreview(template, { load: fetchDigest, delay: 0 });
  const digest = preview.isLoading ? null : preview.plan;
  const submit = async () => {
    if (digest === null) return fail('The template has not been loaded yet.');
    const outcome = await action(digest);
    if (isStale(outcome)) preview.reload();
    return outcome;
  };
  return (
    <FormSheet {...sheet} isIncomplete={digest === null} action={submit}>
      {children}
      <PreviewFeedback preview={preview} />
    </FormSheet>
  );
}

async function fetchDigest(variables: TemplateSheetProps['template']): Promise<PreviewResult<string>> {
  const { template } = await send(digestDocument, variables);
  if (!template) return { ...fail(`Template ${variables.vmid} no longer exists.`), plan: null };
  return { ...succeeded, plan: template.digest };
}
