import type { ComponentType } from 'preact';
import { LocationProvider, Route, Router, useLocation } from 'preact-iso/router';
import { useEffect } from 'preact/hooks';
import { NotFound, QueryResult } from './components/query-result.tsx';
import { Layout } from './layout/layout.tsx';
import { pages as sections } from './layout/pages.ts';
import { SignIn } from './layout/sign-in.tsx';
import { isSignedOut } from './live/connection.ts';
import { accessKey, canOpen, session } from './live/session.ts';
import { withBasePath } from './live/urls.ts';
import { ChangesPage } from './pages/changes/changes.tsx';
import { ClassPage } from './pages/classes/class.tsx';
import { ClassesPage } from './pages/classes/classes.tsx';
import { ClusterPage } from './pages/clusters/cluster.tsx';
import { ClustersPage } from './pages/clusters/clusters.tsx';
import { FamiliesPage } from './pages/families/families.tsx';
import { FamilyPage } from './pages/families/family.tsx';
import { LinksPage } from './pages/links/links.tsx';
import { OverviewPage } from './pages/overview/overview.tsx';
import { RunPage } from './pages/runs/run.tsx';
import { RunsPage } from './pages/runs/runs.tsx';
import { SettingsPage } from './pages/settings/settings.tsx';
import { TemplatePage } from './pages/template-details/template.tsx';
import { TemplatesPage } from './pages/templates/template-list.tsx';

const basePattern = withBasePath('/').replaceAll(/\W/g, '\\$&');
/** Matches the URLs that the client-side router handles. Other URLs cause a full page load. */
const scope = new RegExp(
  `^${basePattern}(?:${sections.map(({ path }) => path.slice(1)).join('|')})(?:[/?]|$)`,
);

const pages: ReadonlyMap<string, ComponentType> = new Map([
  ['/', OverviewPage],
  ['/templates', TemplatesPage],
  ['/templates/:clusterId/:vmid', TemplatePage],
  ['/runs', RunsPage],
  ['/runs/:id', RunPage],
  ['/links', LinksPage],
  ['/clusters', ClustersPage],
  ['/clusters/:clusterId', ClusterPage],
  ['/families', FamiliesPage],
  ['/families/:name', FamilyPage],
  ['/classes', ClassesPage],
  ['/classes/:id', ClassPage],
  ['/changes', ChangesPage],
  ['/settings', SettingsPage],
]);

/** Renders the application. `reopen` reconnects the activity stream after sign-in. */
export function App({ reopen }: { reopen: () => void }) {
  return (
    <LocationProvider scope={scope}>
      <Layout>
        {/* The role decides which pages may load their data. */}
        {session.state.value.data ? (
          <Routes />
        ) : (
          <QueryResult result={{ ...session.state.value, refetch: session.refetch }}>
            {() => null}
          </QueryResult>
        )}
      </Layout>
      {isSignedOut.value && <SignIn onSignedIn={reopen} />}
    </LocationProvider>
  );
}

function Routes() {
  // The key resets a page's state when only a path parameter changes.
  const { path } = useLocation();
  // The router keeps its page until the URL changes, but signing in can change what the user may see.
  return (
    <Router key={accessKey.value}>
      {[...pages].map(([pattern, page]) => (
        <Route
          key={`${pattern} ${path}`}
          path={withBasePath(pattern)}
          component={canOpen(pattern) ? page : GoToClasses}
        />
      ))}
      <Route default component={NotFoundPage} />
    </Router>
  );
}

function GoToClasses() {
  const { route } = useLocation();
  useEffect(() => route(withBasePath('/classes'), true), []);
  return null;
}

function NotFoundPage() {
  return <NotFound text="Page not found" />;
}
