import type { DoctorCheck } from '../types.ts';

/** A link as both of its ends were found; the API's `LinkPlan` fits. */
export interface LinkDiagnosis {
  readonly toClusterId: string;
  /** Why nothing at all is sent. */
  readonly errorCode: string | null;
  readonly errorMessage: string | null;
  readonly entries: readonly { readonly address: string; readonly fault: string | null }[];
  readonly lines: readonly { readonly state: string; readonly reason: string | null }[];
}

/** What keeps templates of a cluster from going to others: ways in, rights, storages, bridges, ids. Pure. */
export function checkLinks(links: readonly LinkDiagnosis[]): DoctorCheck[] {
  return links.flatMap(checkLink);
}

function checkLink({ toClusterId, errorCode, errorMessage, entries, lines }: LinkDiagnosis): DoctorCheck[] {
  const tell = (level: DoctorCheck['level'], words: string): DoctorCheck => {
    return { level, subject: 'link', message: `to ${toClusterId}: ${words}` };
  };
  const closed = entries.flatMap(({ address, fault }) =>
    fault === null ? [] : tell('fail', `${address}: ${fault}`),
  );
  if (errorMessage !== null) return [tell(errorCode === 'PAUSED' ? 'warn' : 'fail', errorMessage), ...closed];
  const stuck = lines.flatMap(({ state, reason }) =>
    reason !== null && (state === 'NOT_POSSIBLE' || state === 'FAILED') ? reason : [],
  );
  const reasons = [...new Set(stuck)].map((reason) => tell('warn', reason));
  const found = [...closed, ...reasons];
  return found.length > 0 ? found : [tell('ok', 'nothing keeps templates from going there')];
}
