import { Ellipsis } from 'lucide-preact';
import { useId } from 'preact/hooks';

interface MenuItem {
  readonly label: string;
  readonly isDestructive?: boolean;
  select(): void;
}

/** Renders a button that opens a popover with secondary actions. Items that are `false` are omitted. */
export function Menu({ label, items }: { label: string; items: readonly (MenuItem | false)[] }) {
  const id = useId();
  const available = items.filter((item) => item !== false);
  if (available.length === 0) return null;
  return (
    <>
      <button type="button" aria-label={label} title={label} popovertarget={id}>
        <Ellipsis />
      </button>
      <div id={id} popover="auto" class="action-menu">
        {available.map((item) => (
          <button
            key={item.label}
            type="button"
            class={item.isDestructive ? 'danger' : undefined}
            popovertarget={id}
            popovertargetaction="hide"
            onClick={item.select}
          >
            {item.label}
          </button>
        ))}
      </div>
    </>
  );
}
