import type { ComponentChildren } from 'preact';
import { useEffect, useId, useRef } from 'preact/hooks';

interface SheetProps {
  readonly title: string;
  readonly children: ComponentChildren;
  /** Additional buttons to show next to the Close button. */
  readonly actions?: ComponentChildren;
  /** An `aside` is a side panel. A `palette` shows only its children, and no title or buttons. */
  readonly layout?: 'aside' | 'palette';
  /** Called after the dialog closes. Without this callback, the user cannot dismiss the dialog. */
  onClose?(): void;
}

/** Shows a native modal dialog, which traps focus and closes on Escape. */
export function Sheet({ title, children, actions, layout, onClose }: SheetProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const heading = useId();
  useEffect(() => dialog.current?.showModal(), []);
  const closeOutside = (event: MouseEvent) => {
    if (onClose && event.target === dialog.current) dialog.current?.close();
  };
  const keepOpen = (event: Event) => {
    if (!onClose) event.preventDefault();
  };
  return (
    <dialog
      ref={dialog}
      class={`sheet ${layout ?? ''}`}
      aria-labelledby={heading}
      onClose={onClose}
      onCancel={keepOpen}
      onClick={closeOutside}
    >
      <div class="sheet-body">
        <h2 id={heading} class={layout === 'palette' ? 'hidden' : undefined}>
          {title}
        </h2>
        {children}
        {layout !== 'palette' && (onClose || actions) && (
          <footer>
            {onClose && (
              <button type="button" onClick={() => dialog.current?.close()}>
                Close
              </button>
            )}
            {actions}
          </footer>
        )}
      </div>
    </dialog>
  );
}
