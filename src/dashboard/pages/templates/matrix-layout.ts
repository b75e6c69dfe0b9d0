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
}

/** The minimum width of the name and coverage columns together. */
const labelsWidth = 18;
/** The padding on both sides of a stacked row together. */
const stackedPadding = 1.5;
/** 24 pixels, the minimum size of a pointer target (WCAG 2.2, success criterion 2.5.8). */
const compactCellWidth = 1.5;
const summaryWidth = 16;
/** Below this width, as on a phone, a name always gets its own line. */
const stackingWidth = labelsWidth + summaryWidth;

/** Returns the most readable layout in which the nodes fit into `width`. */
export function chooseLayout(nodes: readonly string[], width: number): MatrixLayout {
  // A heading has the node's name and may have the word "Offline", which is as wide as five average characters.
  const characters = Math.max(5, ...nodes.map(({ length }) => length));
  const wide = nodes.length * (characters * 0.45 + 0.4);
  const compact = nodes.length * compactCellWidth;
  const isNarrow = width < stackingWidth;
  if (compact > width - stackedPadding)
    return { isStacked: isNarrow, columns: 'summarized', nodesWidth: summaryWidth };

  const isStacked = isNarrow || compact > width - labelsWidth;
  const available = width - (isStacked ? stackedPadding : labelsWidth);
  return wide <= available
    ? { isStacked, columns: 'wide', nodesWidth: wide }
    : { isStacked, columns: 'compact', nodesWidth: compact };
}
