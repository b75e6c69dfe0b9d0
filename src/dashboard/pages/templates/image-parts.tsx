/** Loads and describes kept images, for their list and for the dialog that recovers one. */
import { describeUnrecoverableImages } from '../../../domain/recovery.ts';
import { send } from '../../live/client.ts';
import { graphql, type ResultOf, type VariablesOf } from '../../live/graphql.ts';
import { useLiveQuery } from '../../live/queries.ts';

const keptImagesDocument = graphql(`
  query KeptImages($clusterId: String!, $name: String, $vmid: Int) {
    keptImages(clusterId: $clusterId, name: $name, vmid: $vmid) {
      name
      since
      until
      keptUntil
      isDeletedBuild
      unrecoverableReason
      copy {
        vmid
        node
        pool
        diskBytes
      }
    }
  }
`);

export type KeptImage = ResultOf<typeof keptImagesDocument>['keptImages'][number];

/** Loads the images that are kept for a template. Call it once the template is found: an unknown cluster is an error. */
export function useKeptImages(variables: VariablesOf<typeof keptImagesDocument>) {
  const fetch = async () => (await send(keptImagesDocument, variables)).keptImages;
  const { state, refetch } = useLiveQuery({ kinds: ['templates', 'changes', 'runs'], fetch }, [
    JSON.stringify(variables),
  ]);
  return { ...state.value, refetch };
}

export function isRecoverable({ unrecoverableReason }: KeptImage): boolean {
  return unrecoverableReason === null;
}

export function UnrecoverableReasons({ images }: { images: readonly KeptImage[] }) {
  return (
    <>
      {describeUnrecoverableImages(images).map((reason) => (
        <p key={reason} class="notice warn">
          {reason}
        </p>
      ))}
    </>
  );
}

export function ImageTag({ image }: { image: KeptImage }) {
  if (!isRecoverable(image)) return <span class="tag warn">Not recoverable</span>;
  return image.isDeletedBuild ? <span class="tag warn">Deleted build</span> : null;
}

export function formatCopy({ copy: { vmid, node, pool } }: KeptImage): string {
  return `${vmid} on ${node}${pool ? `, pool ${pool}` : ''}`;
}

const momentFormat = new Intl.DateTimeFormat(undefined, {
  month: 'short',
  day: 'numeric',
  hour: 'numeric',
  minute: 'numeric',
});

export function formatMoment(time: string | null): string {
  return time === null ? '' : momentFormat.format(Date.parse(time));
}
