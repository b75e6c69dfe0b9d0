import { BookOpen, Keyboard, Menu, X } from 'lucide-preact';
import { useLocation } from 'preact-iso/router';
import { useRef } from 'preact/hooks';
import { DocsLink } from '../components/page.tsx';
import icon from '../icon.svg';
import { hasGraphiql } from '../live/session.ts';
import { withBasePath } from '../live/urls.ts';
import { GraphiqlLink } from './graphiql-link.tsx';
import { listPages } from './pages.ts';
import { overlay } from './shortcuts.tsx';

/** Renders the main navigation. */
export function Sidebar() {
  const { path } = useLocation();
  const [section] = path.slice(withBasePath('/').length).split('/');
  return (
    <nav class="sidebar" aria-label="Pages">
      <a class="brand" href="/">
        <img src={icon} alt="" width="24" height="24" />
        Template Hub
      </a>
      <div>
        {listPages().map(({ path: page, name, Icon }) => (
          <a key={page} href={page} aria-current={page === `/${section}` ? 'page' : undefined}>
            <Icon />
            {name}
          </a>
        ))}
      </div>
      <div class="sidebar-help">
        <DocsLink path="README.md">
          <BookOpen />
          Documentation
        </DocsLink>
        {hasGraphiql.value && <GraphiqlLink />}
        <button type="button" onClick={() => (overlay.value = 'keys')}>
          <Keyboard />
          Shortcuts
        </button>
      </div>
    </nav>
  );
}

/** Renders the button that opens the navigation on narrow screens. Any click closes the drawer again. */
export function Drawer() {
  const dialog = useRef<HTMLDialogElement>(null);
  return (
    <>
      <button
        type="button"
        class="plain drawer-button"
        aria-label="Open navigation"
        onClick={() => dialog.current?.showModal()}
      >
        <Menu />
      </button>
      <dialog ref={dialog} class="drawer" aria-label="Pages" onClick={() => dialog.current?.close()}>
        <button type="button" class="plain" aria-label="Close navigation">
          <X />
        </button>
        <Sidebar />
      </dialog>
    </>
  );
}
