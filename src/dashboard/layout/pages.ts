import {
  ArrowLeftRight,
  GitBranch,
  GraduationCap,
  History,
  Layers,
  LayoutDashboard,
  RefreshCw,
  Server,
  Settings,
} from 'lucide-preact';
import { canOpen, hasSeveralClusters } from '../live/session.ts';

/** The dashboard's top-level pages. Pressing `g` and then a page's `letter` key opens that page. */
export const pages = [
  { path: '/', name: 'Overview', letter: 'o', Icon: LayoutDashboard, group: '' },
  { path: '/templates', name: 'Templates', letter: 't', Icon: Layers, group: 'Library' },
  { path: '/families', name: 'Families', letter: 'f', Icon: GitBranch, group: 'Library' },
  { path: '/runs', name: 'Runs', letter: 'r', Icon: RefreshCw, group: 'Replication' },
  { path: '/links', name: 'Links', letter: 'n', Icon: ArrowLeftRight, group: 'Replication' },
  { path: '/classes', name: 'Classes', letter: 'l', Icon: GraduationCap, group: 'Teaching' },
  { path: '/clusters', name: 'Clusters', letter: 'c', Icon: Server, group: 'System' },
  { path: '/changes', name: 'Activity', letter: 'h', Icon: History, group: 'System' },
  { path: '/settings', name: 'Administration', letter: 's', Icon: Settings, group: 'System' },
] as const;

/** Lists the pages to offer to the user. A link needs two clusters. */
export function listPages() {
  return pages.filter(({ path }) => canOpen(path) && (path !== '/links' || hasSeveralClusters.value));
}
