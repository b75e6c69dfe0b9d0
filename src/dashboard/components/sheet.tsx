import type { ComponentChildren } from 'preact';
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'preact/hooks';

interface SheetProps {
  readonly title: string;
  readonly children: ComponentChildren;
  /** Additional buttons to show next to the Close button. */
  readonly actions?: ComponentChildren;
  /** An `aside` is a side panel. A `palette` shows only its children, and no title or buttons. A `cover` hides the page. */
  readonly layout?: 'aside' | 'palette' | 'cover';
  /**
   * Describes what closing the dialog would lose, such as "your changes". A click beside the dialog then does nothing,
   * and Escape and leaving the page must be confirmed.
   */
  readonly unsaved?: string;
  /** Called after the dialog closes. Without this callback, the user cannot dismiss the dialog. */
  onClose?(): void;
}

/** Shows a native modal dialog, which traps focus and closes on Escape. */
export function Sheet({ title, children, actions, layout, unsaved, onClose }: SheetProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const heading = useId();
  const isRemoved = useRef(false);
  const isPressedOutside = useRef(false);
  const [isWarned, setWarned] = useState(false);
  useLeavingConfirmation(unsaved);
  useEffect(() => dialog.current?.showModal(), []);
  // Only a dialog that is closed before it is removed returns the focus to the element that opened it.
  useLayoutEffect(() => {
    const element = dialog.current;
    return () => {
      isRemoved.current = true;
      element?.close();
    };
  }, []);
  // A page cannot always refuse the cancel event, but it can refuse the key that causes it.
  useLayoutEffect(() => {
    if (unsaved === undefined || isWarned) return undefined;
    const warn = (event: KeyboardEvent) => {
      const focused = document.activeElement?.closest('dialog') ?? dialog.current;
      if (event.key !== 'Escape' || focused !== dialog.current) return;
      event.preventDefault();
      setWarned(true);
    };
    addEventListener('keydown', warn);
    return () => removeEventListener('keydown', warn);
  }, [unsaved, isWarned]);
  // Selecting text and releasing the button beside the dialog is a click too.
  const closeOutside = (event: MouseEvent) => {
    const isOutside = isPressedOutside.current && event.target === dialog.current;
    if (onClose && isOutside && unsaved === undefined) dialog.current?.close();
  };
  const cancel = (event: Event) => {
    // The event of a dismissed file picker bubbles.
    if (event.target !== dialog.current) return;
    if (!onClose || (unsaved !== undefined && !isWarned)) event.preventDefault();
    setWarned(unsaved !== undefined);
  };
  const closed = () => {
    if (isRemoved.current) return;
    // Browsers let a page refuse only the first Escape, so a dialog that must stay is opened again.
    if (onClose) onClose();
    else dialog.current?.showModal();
  };
  return (
    <dialog
      ref={dialog}
      class={`sheet ${layout ?? ''}`}
      aria-labelledby={heading}
      onClose={closed}
      onCancel={cancel}
      onInput={() => setWarned(false)}
      onPointerDown={(event) => (isPressedOutside.current = event.target === dialog.current)}
      onClick={closeOutside}
    >
      <div class="sheet-body">
        <h2 id={heading} class={layout === 'palette' ? 'hidden' : undefined}>
          {title}
        </h2>
        {children}
        {layout !== 'palette' && (onClose || actions) && (
          <footer>
            {isWarned && <small role="status">Press Escape again to discard {unsaved}.</small>}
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

/** Lets the user confirm a reload, closing the tab or going back, while something is unsaved. */
function useLeavingConfirmation(unsaved: string | undefined): void {
  useEffect(() => {
    if (unsaved === undefined) return undefined;
    const confirmLeaving = (event: Event) => event.preventDefault();
    const confirmGoingBack = (event: NavigateEvent) => {
      const isBack = event.navigationType === 'traverse' && event.cancelable;
      if (isBack && !confirm(`Discard ${unsaved}?`)) event.preventDefault();
    };
    const listening = new AbortController();
    const { signal } = listening;
    addEventListener('beforeunload', confirmLeaving, { signal });
    // Older browsers lack the Navigation API.
    window.navigation?.addEventListener('navigate', confirmGoingBack, { signal });
    return () => listening.abort();
  }, [unsaved]);
}
