/** Charts made of HTML elements, so that they follow the theme and resize without a script. */
import { scaleLinear } from 'd3-scale';
import '../styles/chart.css';

interface LegendItem {
  readonly label: string;
  /** A CSS class that sets `--color`. */
  readonly color: string;
}

export function Legend({ items }: { items: readonly LegendItem[] }) {
  return (
    <ul class="chart-legend">
      {items.map(({ label, color }) => (
        <li key={color} class={color}>
          {label}
        </li>
      ))}
    </ul>
  );
}

interface BarChartProps {
  readonly title: string;
  /** The label of each bar. */
  readonly labels: readonly string[];
  readonly series: readonly (LegendItem & { readonly values: readonly number[] })[];
  /** Axis ticks are whole multiples of the largest unit that the tallest bar reaches. In ascending order. */
  readonly units?: readonly [number, ...number[]];
  format(value: number): string;
}

/** Renders stacked vertical bars. Values are available as tooltips and as the chart's accessible name. */
export function BarChart({ title, labels, series, units = [1], format }: BarChartProps) {
  const bars = labels.map((label, index) => {
    const parts = series.map((item) => ({ ...item, value: item.values[index] ?? 0 }));
    const text = `${label}: ${parts.map((part) => `${part.label} ${format(part.value)}`).join(', ')}`;
    return { parts, text, total: parts.reduce((total, { value }) => total + value, 0) };
  });
  const tallest = Math.max(0, ...bars.map(({ total }) => total));
  const unit = units.findLast((size) => size <= tallest) ?? units[0];
  const scale = scaleLinear([0, Math.max(2, tallest / unit)], [0, 100]).nice(2);
  const description = [title, ...bars.filter(({ total }) => total > 0).map(({ text }) => text)].join('. ');
  return (
    <figure class="chart">
      <figcaption>
        {title}
        <Legend
          items={series.map(({ label, color, values }) => ({
            color,
            label: `${label} ${format(values.reduce((a, b) => a + b, 0))}`,
          }))}
        />
      </figcaption>
      <div class="chart-plot" role="img" aria-label={description}>
        {scale.ticks(2).map((tick) => (
          <span key={tick} style={{ insetBlockEnd: `${scale(tick)}%` }}>
            <small>{format(tick * unit)}</small>
          </span>
        ))}
        {bars.map(({ parts, text }, index) => (
          <div key={index} title={text}>
            {parts.map(
              ({ color, value }) =>
                value > 0 && <i key={color} class={color} style={{ blockSize: `${scale(value / unit)}%` }} />,
            )}
          </div>
        ))}
      </div>
      <div class="chart-labels" aria-hidden="true">
        {[0, labels.length / 2, -1].map((index) => (
          <small key={index}>{labels.at(index)}</small>
        ))}
      </div>
    </figure>
  );
}
