/** The source, builds and provenance of a family that is built from a cloud image. */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { ActionButton } from '../../actions/action.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { Fact } from '../../components/fact.tsx';
import { PhaseTag, RunProgress, RunState } from '../../components/progress.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { Advice, ErrorNotice } from '../../components/snippet.tsx';
import { StateTag } from '../../components/state-tag.tsx';
import { Age } from '../../components/time.tsx';
import { mutate } from '../../live/client.ts';
import { canActEverywhereAs } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { buildDocument, type Build, type CloudImage, type Provenance, type Source } from './documents.ts';

/** Shows when the image of the `latest` version was published, and whether the image is stale. */
export function ImageAge({ source }: { source: Pick<Source, 'publishedAt' | 'isStale'> }) {
  return (
    <div class="tags">
      <Age at={source.publishedAt} fallback="No version is ready yet" />
      {source.isStale && <span class="tag warn">Stale</span>}
    </div>
  );
}

/** Renders the entries of a description list that say where a family's image comes from. */
export function SourceFacts({ source }: { source: Source }) {
  const { image, clusterId, lastRun } = source;
  const clusterNames = useClusterNames();
  return (
    <>
      <Fact name="Image">{image}</Fact>
      <Fact name="Built in">
        <a href={`/clusters/${encodeURIComponent(clusterId)}`}>{clusterNames[clusterId] ?? clusterId}</a>
      </Fact>
      <Fact name="Image published">
        <ImageAge source={source} />
      </Fact>
      <Fact name="Last check">
        {lastRun === null ? (
          'Never'
        ) : (
          <div class="tags">
            <Age at={lastRun.startedAt ?? lastRun.createdAt} />
            <RunState run={lastRun} />
            <RunLink runId={lastRun.databaseId} />
          </div>
        )}
      </Fact>
    </>
  );
}

/**
 * Shows the progress or error of a check that has started no build. The table of versions shows builds.
 *
 * @param check - Shown below the error, to find the commands that fix it.
 */
export function CheckStatus({ source: { lastRun }, check }: { source: Source; check: VNode }) {
  if (lastRun?.stepsTotal !== 0) return null;
  if (lastRun.status !== 'FINISHED') return <RunProgress run={lastRun} />;
  if (lastRun.errorMessage === null) return null;
  return (
    <div class="above">
      <ErrorNotice message={lastRun.errorMessage} />
      {canActEverywhereAs('OPERATOR') && check}
    </div>
  );
}

export function RunLink({ runId }: Pick<Build, 'runId'>) {
  return runId === null ? null : <a href={`/runs/${runId}`}>Run {runId}</a>;
}

export function BuildButtons({ family, source: { lastRun } }: { family: string; source: Source }) {
  const isDisabled = lastRun !== null && lastRun.status !== 'FINISHED';
  const [isConfirming, setConfirming] = useState(false);
  const build = (force: boolean) => mutate(buildDocument, { family, force });
  return (
    <>
      <button type="button" disabled={isDisabled} onClick={() => setConfirming(true)}>
        Rebuild
      </button>
      <ActionButton action={() => build(false)} success="Check requested." isDisabled={isDisabled}>
        Check for a new image
      </ActionButton>
      {isConfirming && (
        <FormSheet
          title={`Rebuild ${family}`}
          start="Rebuild"
          success="Rebuild requested."
          action={() => build(true)}
          onClose={() => setConfirming(false)}
        >
          <p>
            A new version will be built from the newest image, even if the image and the settings are
            unchanged or have failed before.
          </p>
        </FormSheet>
      )}
    </>
  );
}

export function BuildState({ build: { state, phase, errorMessage } }: { build: Build }) {
  return (
    <div class="build-state">
      {phase === null ? <StateTag state={state} /> : <PhaseTag phase={phase} />}
      {errorMessage !== null && <Advice message={errorMessage} />}
    </div>
  );
}

const verificationLabels = {
  SIGNATURE: 'Checksum file signed with the pinned key',
  CHECKSUM: 'Unsigned checksum file',
  PINNED_DIGEST: 'Digest in the definition of the family',
} satisfies Record<CloudImage['verification'], string>;

/** Renders the entries of a description list that identify an image and say how it was verified. */
export function ImageFacts({ image }: { image: CloudImage }) {
  const { url, upstreamVersion, publishedAt, digest, verification, keyFingerprint } = image;
  return (
    <>
      <Fact name="URL">
        <code>{url}</code>
      </Fact>
      {upstreamVersion !== null && <Fact name="Image version">{upstreamVersion}</Fact>}
      {publishedAt !== null && (
        <Fact name="Published">
          <Age at={publishedAt} />
        </Fact>
      )}
      <Fact name="Digest">
        <code>{digest}</code>
      </Fact>
      <Fact name="Verification">{verificationLabels[verification]}</Fact>
      {keyFingerprint !== null && (
        <Fact name="Key fingerprint">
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

const bootTestLabels = { PASSED: 'Passed', FAILED: 'Failed', SKIPPED: 'Turned off' };

export function ProvenanceSheet({ version, provenance, onClose }: ProvenanceSheetProps) {
  const { image, recipeHash, bootTest, finishedAt, runId } = provenance;
  return (
    <Sheet title={`Provenance of ${version}`} onClose={onClose}>
      <dl class="facts">
        <ImageFacts image={image} />
        <Fact name="Recipe hash">
          <code>{recipeHash}</code>
        </Fact>
        {bootTest !== null && <Fact name="Boot test">{bootTestLabels[bootTest]}</Fact>}
        <Fact name="Built">
          <div class="tags">
            <Age at={finishedAt} />
            <RunLink runId={runId} />
          </div>
        </Fact>
      </dl>
    </Sheet>
  );
}
