/**
 * Fits the matrix into the available width. The matrix must never scroll sideways: its node headings would then stick
 * to its own scroll area instead of the page. All widths are in rem.
 */

export interface MatrixLayout {
  /** Whether a template's name is above its cells instead of beside them. */
  readonly isStacked: boolean;
  /**
   * - `wide`: each node has a column that is wide enough for its name.
   * - `compact`: each node has a narrow column, and its name is written vertically.
   * - `summarized`: a single column counts the nodes in each state.
   */
  readonly columns: 'wide' | 'compact' | 'summarized';
  /** The minimum width of all node columns together. */
  readonly nodesWidth: number;
  /** How many columns stay empty, so that the others align with those of a larger cluster. */
  readonly spareColumns: number;
}

/** The minimum width of the name column. */
const labelsWidth = 18;
/** The padding on both sides of a stacked row together. */
const stackedPadding = 1.5;
/** 24 pixels, the minimum size of a pointer target (WCAG 2.2, success criterion 2.5.8). */
const compactCellWidth = 1.5;
const summaryWidth = 16;
/** Below this width, as on a phone, a name always gets its own line. */
const stackingWidth = labelsWidth + summaryWidth;

/**
 * Returns the most readable layout in which a cluster's nodes fit into `width`.
 *
 * @param clusters - The node names of all clusters on the page. Those with a column per node get the same columns.
 */
export function chooseLayout(
  nodes: readonly string[],
  clusters: readonly (readonly string[])[],
  width: number,
): MatrixLayout {
  const fits = ({ length }: readonly string[]) => length * compactCellWidth <= width - stackedPadding;
  const isNarrow = width < stackingWidth;
  if (!fits(nodes))
    return { isStacked: isNarrow, columns: 'summarized', nodesWidth: summaryWidth, spareColumns: 0 };

  const aligned = clusters.filter(fits);
  const count = Math.max(...aligned.map(({ length }) => length));
  const spareColumns = count - nodes.length;
  // A heading has the node's name and may have the word "Offline", which is as wide as five average characters.
  const characters = Math.max(5, ...aligned.flat().map(({ length }) => length));
  const wide = count * (characters * 0.45 + 0.4);
  const compact = count * compactCellWidth;
  const isStacked = isNarrow || compact > width - labelsWidth;
  const available = width - (isStacked ? stackedPadding : labelsWidth);
  return wide <= available
    ? { isStacked, columns: 'wide', nodesWidth: wide, spareColumns }
    : { isStacked, columns: 'compact', nodesWidth: compact, spareColumns };
}
