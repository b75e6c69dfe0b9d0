interface LegendItem {
  readonly label: string;
  /** The CSS classes that style the item's sample. */
  readonly sample: string;
}

/** Explains the colors and patterns of a chart. */
export function Legend({ items }: { items: readonly LegendItem[] }) {
  return (
    <ul class="legend">
      {items.map(({ label, sample }) => (
        <li key={sample}>
          <i class={`sample ${sample}`} /> {label}
        </li>
      ))}
    </ul>
  );
}
