/** The building blocks of a page. Wrap cards in `<div class="grid">` to place them side by side. */
import { Inbox, type LucideIcon } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';
import { session } from '../live/session.ts';
import { usePageTitle } from './hooks.ts';
import { ViewSwitcher, type Views } from './selectors.tsx';

interface PageHeaderProps {
  readonly title: string;
  /** The parent pages, outermost first. */
  readonly breadcrumbs?: readonly { readonly name: string; readonly href: string }[];
  /** Status badges to show beside the title. */
  readonly badges?: ComponentChildren;
  readonly description?: ComponentChildren;
  /** Buttons for the top right corner, with the primary action last. */
  readonly actions?: ComponentChildren;
  readonly tabs?: Views;
}

/** Renders the heading of a page and sets the document title. */
export function PageHeader({ title, breadcrumbs, badges, description, actions, tabs }: PageHeaderProps) {
  usePageTitle(title);
  return (
    <header class="page-header">
      {breadcrumbs && (
        <nav class="breadcrumbs" aria-label="Breadcrumbs">
          {breadcrumbs.map(({ name, href }) => (
            <a key={href} href={href}>
              {name}
            </a>
          ))}
          <span>{title}</span>
        </nav>
      )}
      <div class="heading">
        <div>
          <div class="tags">
            <h1>{title}</h1>
            {badges}
          </div>
          {description && <div class="description">{description}</div>}
        </div>
        {actions && <div class="actions">{actions}</div>}
      </div>
      {tabs && <ViewSwitcher {...tabs} class="tabs" />}
    </header>
  );
}

interface CardProps {
  readonly title: ComponentChildren;
  /** Controls or badges for the top right corner. */
  readonly actions?: ComponentChildren;
  readonly class?: string;
  readonly children: ComponentChildren;
}

/** Renders a titled section. A `DataTable` inside the card extends to the card's edges. */
export function Card({ title, actions, class: className = '', children }: CardProps) {
  const heading = useId();
  return (
    <section class={`card ${className}`} aria-labelledby={heading}>
      <header class="heading">
        <h2 id={heading}>{title}</h2>
        {actions && <div class="actions">{actions}</div>}
      </header>
      {children}
    </section>
  );
}

interface EmptyStateProps {
  readonly title: string;
  readonly icon?: LucideIcon;
  /** An explanation of what would be shown here. */
  readonly children?: ComponentChildren;
  /** A button, or a link with the class `button`, that leads to the next step. */
  readonly action?: ComponentChildren;
  /** Path of the relevant guide within `docs/`, such as `guides/classes.md`. */
  readonly docs?: string;
}

export function EmptyState({ title, icon: Icon = Inbox, children, action, docs }: EmptyStateProps) {
  return (
    <div class="empty-state">
      <Icon />
      <strong>{title}</strong>
      {children && <div>{children}</div>}
      <div class="actions">
        {action}
        {docs && <DocsLink path={docs}>Read the guide</DocsLink>}
      </div>
    </div>
  );
}

/** Links to the bundled documentation. `path` is the path of a Markdown file within `docs/`. */
export function DocsLink({ path, children }: { path: string; children: ComponentChildren }) {
  const version = session.state.value.data?.server.version;
  if (!version) return null;
  return (
    <a href={`/assets/docs-${version}/${path.replace('.md', '.html')}`} target="_blank">
      {children}
    </a>
  );
}
