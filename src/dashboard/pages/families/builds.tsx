/** The source, builds and provenance of a family that is built from a cloud image. */
import { useState } from 'preact/hooks';
import { ActionButton } from '../../actions/action.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { DataTable, type Column } from '../../components/data-table.tsx';
import { Fact } from '../../components/fact.tsx';
import { Card } from '../../components/page.tsx';
import { PhaseTag, RunProgress, RunState } from '../../components/progress.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { Advice } from '../../components/snippet.tsx';
import { Age } from '../../components/time.tsx';
import { showToast } from '../../components/toasts.tsx';
import { send } from '../../live/client.ts';
import { canActEverywhereAs } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { buildStateLabels, buildsTexts, provenanceTexts, sourceTexts as texts } from '../../texts/builds.ts';
import { durationColumn } from '../runs/step-table.tsx';
import { buildDocument, type Build, type CloudImage, type Provenance, type Source } from './documents.ts';

/** Shows when the image of the `latest` version was published, and whether the image is stale. */
export function ImageAge({ source }: { source: Pick<Source, 'publishedAt' | 'isStale'> }) {
  return (
    <div class="tags">
      <Age at={source.publishedAt} fallback={texts.noImage} />
      {source.isStale && <span class="tag warn">{texts.stale}</span>}
    </div>
  );
}

export function SourceCard({ family, source }: { family: string; source: Source }) {
  const { image, clusterId, lastRun } = source;
  const clusterNames = useClusterNames();
  const isActive = lastRun !== null && lastRun.status !== 'FINISHED';
  return (
    <Card
      title={texts.title}
      actions={canActEverywhereAs('OPERATOR') && <BuildButtons family={family} isDisabled={isActive} />}
    >
      <dl class="facts">
        <Fact name={texts.image}>{image}</Fact>
        <Fact name={texts.cluster}>
          <a href={`/clusters/${encodeURIComponent(clusterId)}`}>{clusterNames[clusterId] ?? clusterId}</a>
        </Fact>
        <Fact name={texts.published}>
          <ImageAge source={source} />
        </Fact>
        <Fact name={texts.lastCheck}>
          {lastRun === null ? (
            texts.neverChecked
          ) : (
            <div class="tags">
              <Age at={lastRun.startedAt ?? lastRun.createdAt} />
              <RunState run={lastRun} />
              <RunLink runId={lastRun.databaseId} />
            </div>
          )}
        </Fact>
      </dl>
      {isActive && <RunProgress run={lastRun} />}
      {/* If the run had a step, the table of builds shows the error. */}
      {lastRun?.stepsTotal === 0 && lastRun.errorMessage !== null && (
        <div class="notice bad">
          <Advice message={lastRun.errorMessage} />
        </div>
      )}
    </Card>
  );
}

function RunLink({ runId }: Pick<Build, 'runId'>) {
  return runId === null ? null : <a href={`/runs/${runId}`}>{texts.run(runId)}</a>;
}

function BuildButtons({ family, isDisabled }: { family: string; isDisabled: boolean }) {
  const [isConfirming, setConfirming] = useState(false);
  const build = async (force: boolean) => {
    const { run, userErrors } = (await send(buildDocument, { input: { family, force } })).result;
    if (run) showToast(force ? texts.rebuildStarted : texts.checkStarted, run.databaseId);
    return userErrors;
  };
  return (
    <>
      <button type="button" disabled={isDisabled} onClick={() => setConfirming(true)}>
        {texts.rebuild}
      </button>
      <ActionButton action={() => build(false)} isDisabled={isDisabled}>
        {texts.check}
      </ActionButton>
      {isConfirming && (
        <FormSheet
          title={texts.rebuildTitle(family)}
          start={texts.rebuild}
          action={() => build(true)}
          onClose={() => setConfirming(false)}
        >
          <p>{texts.rebuildHint}</p>
        </FormSheet>
      )}
    </>
  );
}

const buildColumns: readonly Column<Build>[] = [
  { name: buildsTexts.columns.version, value: ({ version }) => version },
  {
    name: buildsTexts.columns.state,
    value: ({ state }) => state,
    render: (build) => <BuildState build={build} />,
  },
  { name: buildsTexts.columns.image, value: ({ image }) => image.upstreamVersion, isMinor: true },
  {
    name: buildsTexts.columns.started,
    value: ({ startedAt }) => startedAt,
    render: ({ startedAt }) => <Age at={startedAt} />,
  },
  durationColumn,
  { name: buildsTexts.columns.run, render: ({ runId }) => <RunLink runId={runId} /> },
];

export function BuildTable({ builds }: { builds: readonly Build[] }) {
  return (
    <Card title={buildsTexts.title} class="builds">
      <DataTable
        label={buildsTexts.title}
        rows={builds}
        columns={buildColumns}
        getKey={({ version, startedAt }) => `${version} ${startedAt}`}
      />
    </Card>
  );
}

function BuildState({ build: { state, phase, errorMessage } }: { build: Build }) {
  const [label, variant] = buildStateLabels[state];
  return (
    <div class="build-state">
      {phase === null ? <span class={`tag ${variant}`}>{label}</span> : <PhaseTag phase={phase} />}
      {errorMessage !== null && <Advice message={errorMessage} />}
    </div>
  );
}

/** Renders the entries of a description list that identify an image and say how it was verified. */
export function ImageFacts({ image }: { image: CloudImage }) {
  const { url, upstreamVersion, publishedAt, digest, verification, keyFingerprint } = image;
  const names = provenanceTexts;
  return (
    <>
      <Fact name={names.url}>
        <code>{url}</code>
      </Fact>
      {upstreamVersion !== null && <Fact name={names.upstreamVersion}>{upstreamVersion}</Fact>}
      {publishedAt !== null && (
        <Fact name={names.published}>
          <Age at={publishedAt} />
        </Fact>
      )}
      <Fact name={names.digest}>
        <code>{digest}</code>
      </Fact>
      <Fact name={names.verification}>{names.verifications[verification]}</Fact>
      {keyFingerprint !== null && (
        <Fact name={names.key}>
          <code>{keyFingerprint}</code>
        </Fact>
      )}
    </>
  );
}

interface ProvenanceSheetProps {
  readonly version: string;
  readonly provenance: Provenance;
  onClose(): void;
}

export function ProvenanceSheet({ version, provenance, onClose }: ProvenanceSheetProps) {
  const { image, recipeHash, bootTest, finishedAt, runId } = provenance;
  const names = provenanceTexts;
  return (
    <Sheet title={names.title(version)} onClose={onClose}>
      <dl class="facts">
        <ImageFacts image={image} />
        <Fact name={names.recipe}>
          <code>{recipeHash}</code>
        </Fact>
        {bootTest !== null && <Fact name={names.bootTest}>{names.bootTests[bootTest]}</Fact>}
        <Fact name={names.built}>
          <div class="tags">
            <Age at={finishedAt} />
            <RunLink runId={runId} />
          </div>
        </Fact>
      </dl>
    </Sheet>
  );
}
