import { useLocation, useRoute } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import { lastCopiesCaution } from '../../../domain/last-copies.ts';
import { Checkbox } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { DataTable, type Column } from '../../components/data-table.tsx';
import { Fact } from '../../components/fact.tsx';
import { useSearchParams } from '../../components/hooks.ts';
import { Card, PageHeader } from '../../components/page.tsx';
import { NotFound, QueryResult } from '../../components/query-result.tsx';
import { createAgeColumn } from '../../components/time.tsx';
import { mutate } from '../../live/client.ts';
import { hasFailed } from '../../live/outcome.ts';
import { usePageQuery } from '../../live/page-query.ts';
import { canActEverywhereAs } from '../../live/session.ts';
import { withBasePath } from '../../live/urls.ts';
import { pluralize } from '../../texts/format.ts';
import { BuildButtons, CheckStatus, SourceFacts } from './builds.tsx';
import {
  buildRefreshOptions,
  familyDocument,
  deleteFamilyDocument,
  type Channel,
  type Family,
} from './documents.ts';
import { canEditFamilies, FamilyEditor } from './family-editor.tsx';
import {
  describeRetention,
  nameSshKeys,
  orderLabels,
  ruleFieldTexts,
  toRulesForm,
  versionSourceLabels,
  type RulesForm,
} from './family-form.ts';
import { describeLostAliases, FamilySheet, type FamilyAction } from './family-sheet.tsx';
import { TemplateResolver } from './resolver.tsx';
import { SourcePreview } from './source-editor.tsx';
import { VersionTable } from './versions.tsx';
import './families.css';

/** Shows the name to clone, the versions and the settings of a family. Lookups and history are behind a disclosure. */
export function FamilyPage() {
  const name = useRoute().params['name'] ?? '';
  const result = usePageQuery(familyDocument, { name }, buildRefreshOptions);
  return (
    <QueryResult result={result}>
      {({ family }) =>
        family ? (
          <FamilyDetails family={family} refetch={result.refetch} />
        ) : (
          <NotFound text="Family not found" />
        )
      }
    </QueryResult>
  );
}

function FamilyDetails({ family, refetch }: { family: Family; refetch: () => Promise<void> }) {
  const { name, definition, channels, moves, warnings } = family;
  const [query, change] = useSearchParams();
  const [action, setAction] = useState<FamilyAction>();
  const canEdit = canEditFamilies() && !family.managedByConfig;
  const breadcrumbs = [{ name: 'Families', href: '/families' }];
  const close = () => {
    setAction(undefined);
    void refetch();
  };
  if (canEdit && query['view'] === 'edit')
    return (
      <>
        <PageHeader title="Edit family" breadcrumbs={[...breadcrumbs, { name, href: `/families/${name}` }]} />
        <FamilyEditor
          stored={definition}
          digest={family.digest}
          onSaved={() => refetch().then(() => change({ view: undefined }))}
        />
      </>
    );
  const actions = canEdit && (
    <>
      <DeleteFamily family={family} />
      <button type="button" class="primary" onClick={() => change({ view: 'edit' })}>
        Edit family
      </button>
    </>
  );
  return (
    <>
      <PageHeader
        title={name}
        breadcrumbs={breadcrumbs}
        description={<CloneNames family={family} />}
        actions={actions}
      />
      {[...warnings, ...channels.flatMap(describeLag)].map((warning) => (
        <p key={warning} class="notice warn">
          {warning}
        </p>
      ))}
      <Card title="Versions">
        <VersionTable family={family} start={setAction} />
      </Card>
      <Settings family={family} />
      {family.versions.length > 0 && (
        <details class="more">
          <summary>What to clone, and channel history</summary>
          <TemplateResolver family={family} />
          {moves.length > 0 && (
            <Card title="Channel history">
              <DataTable
                label="Channel history"
                rows={moves}
                columns={moveColumns}
                getKey={({ at, channel, toVersion }) => `${at} ${channel} ${toVersion}`}
              />
            </Card>
          )}
        </details>
      )}
      {action && <FamilySheet family={family} action={action} onClose={close} />}
    </>
  );
}

function DeleteFamily({ family: { name, digest, channels, builds } }: { family: Family }) {
  const { route } = useLocation();
  const [deleteTemplates, setDeleteTemplates] = useState(false);
  const [isOpen, setOpen] = useState(false);
  const remove = async ({ expectedDigest }: { expectedDigest?: string }) => {
    const outcome = await mutate(deleteFamilyDocument, { name, deleteTemplates, expectedDigest });
    if (!hasFailed(outcome)) route(withBasePath('/families'));
    return outcome;
  };
  return (
    <>
      <button type="button" class="danger" onClick={() => setOpen(true)}>
        Delete family
      </button>
      {isOpen && (
        <FormSheet
          title={`Delete ${name}`}
          warning={`The channels, history and revocations of ${name} will be deleted, and tools that ask for its channels will get no template. ${describeLostAliases(channels)}`}
          success={`Family ${name} deleted.`}
          start="Delete family"
          digest={digest}
          action={remove}
          onClose={() => setOpen(false)}
        >
          {builds.length > 0 && (
            <>
              <Checkbox
                label="Also delete the templates that it built"
                value={deleteTemplates}
                change={setDeleteTemplates}
              />
              <p>
                {deleteTemplates
                  ? `The next replication run deletes them from every node, unless they are protected or in use. ${lastCopiesCaution}.`
                  : 'Otherwise they stay in Proxmox, but are no longer updated or replicated.'}
              </p>
            </>
          )}
          <p>Templates that you made yourself are kept.</p>
        </FormSheet>
      )}
    </>
  );
}

/** Shows the aliases that tools can clone or, for a family without any, how to look it up. */
function CloneNames({ family: { name: family, channels } }: { family: Family }) {
  const named = channels.filter(({ alias }) => alias !== null);
  if (named.length === 0)
    return (
      <div class="clone-names">
        Name to look up: <code>{family}@latest</code>
      </div>
    );
  return named.map(({ name, alias, version, aliasPlacements }) => (
    <div key={name} class="clone-names">
      {aliasPlacements.some(({ vmid }) => vmid !== null) ? 'Name to clone: ' : 'No template has the alias '}
      <code>{alias}</code> {`(follows ${name}${version === null ? '' : `, now version ${version}`})`}
    </div>
  ));
}

/** Says on which nodes a channel's alias is behind, and why. */
function describeLag({ alias, version: wanted, aliasPlacements }: Channel): string[] {
  const behind = Map.groupBy(
    aliasPlacements.filter(({ reason }) => reason !== null),
    ({ clusterId, vmid, version, reason }) => {
      const served = version === null || version === wanted ? 'an earlier copy' : version;
      return `in ${clusterId}, ${alias} is ${vmid === null ? 'not available' : `still ${served}`}. ${reason}.`;
    },
  );
  return [...behind].map(([text, group]) => `On ${group.map(({ node }) => node).join(', ')} ${text}`);
}

const patternFields = [
  'originals.names',
  'originals.tags',
  'originals.pools',
  'originals.vmids',
  'originals.clusters',
  'version.pattern',
] as const;

const describeOriginalRemoval = ({ removeOriginals, graceDays }: RulesForm) =>
  removeOriginals ? `Deleted after ${pluralize(Number(graceDays), 'day')}` : 'Kept';

function ImageSettings({ form }: { form: RulesForm }) {
  return (
    <>
      <Fact name="Login user">{form['source.options.ciuser'] || 'Default of the image'}</Fact>
      <Fact name="SSH keys">{nameSshKeys(form['source.options.sshkeys']).join(', ') || 'None'}</Fact>
      <Fact name="Packages">{form['source.packages'] || 'None added'}</Fact>
      {form['source.options.net0'] && <Fact name="Network bridge">{form['source.options.net0']}</Fact>}
      {form['source.mirror'] && <Fact name="Mirror URL">{form['source.mirror']}</Fact>}
    </>
  );
}

function SelectionSettings({ form }: { form: RulesForm }) {
  const order = form['version.order'];
  return (
    <>
      {patternFields
        .filter((field) => form[field])
        .map((field) => (
          <Fact key={field} name={ruleFieldTexts[field][0]}>
            <code>{form[field]}</code>
          </Fact>
        ))}
      <Fact name={ruleFieldTexts['version.from'][0]}>{versionSourceLabels[form['version.from']]}</Fact>
      <Fact name={ruleFieldTexts['version.order'][0]}>{orderLabels[order] ?? order}</Fact>
    </>
  );
}

function Settings({ family: { name, definition, source, managedByConfig } }: { family: Family }) {
  const form = toRulesForm(definition);
  return (
    <Card
      title="Settings"
      actions={source && canActEverywhereAs('OPERATOR') && <BuildButtons family={name} source={source} />}
    >
      {source && <CheckStatus source={source} check={<SourcePreview input={{ family: name }} />} />}
      <dl class="facts">
        {source && <SourceFacts source={source} />}
        {source ? <ImageSettings form={form} /> : <SelectionSettings form={form} />}
        <Fact name="Retention">{describeRetention(definition.keep)}</Fact>
        <Fact name="Retired originals">{describeOriginalRemoval(form)}</Fact>
      </dl>
      {managedByConfig && (
        <details>
          <summary>Defined in the clusters file</summary>
          To edit the family here instead, stop the server, move its entry from that file to family.yaml, and
          run <code>template-hub family save family.yaml</code>.
        </details>
      )}
    </Card>
  );
}

const moveColumns: readonly Column<Family['moves'][number]>[] = [
  { name: 'Channel', value: ({ channel }) => channel },
  {
    name: 'Change',
    render: ({ fromVersion, toVersion }) => `${fromVersion ?? 'none'} → ${toVersion ?? 'none'}`,
  },
  createAgeColumn('Time', 'at'),
  { name: 'Actor', value: ({ actor }) => actor ?? 'Automatic' },
  { name: 'Reason', render: ({ reason }) => reason },
];
