import { graphql } from '../api/graphql.ts';
import { DatabaseError } from '../../store/database-error.ts';
import { withApi } from '../api/open-api.ts';
import type { SettingOptions } from '../load-settings.ts';
import type { Surroundings } from '../surroundings.ts';
import type { Check } from '../../features/doctor/check.ts';
import { judgeLooseGuests } from '../../features/doctor/judge-loose.ts';

const document = graphql(`
  {
    families {
      name
      remarks
    }
    clusters {
      clusterId
      looseGuests {
        vmid
        name
        node
        state
        classId
        number
        reasonCode
        reason
      }
    }
  }
`);

/**
 * Returns the leftover guests and family warnings in the database as checks for each cluster. A missing database is not a
 * failure, because the first scan creates it.
 */
export async function examineBooks(
  options: SettingOptions,
  surroundings: Surroundings,
): Promise<(clusterId: string) => Check[]> {
  try {
    const { clusters, families } = await withApi(options, surroundings, (api) => api.ask(document, {}));
    const guests = new Map(clusters.map(({ clusterId, looseGuests }) => [clusterId, looseGuests]));
    const warnings = families.flatMap(({ name, remarks }) =>
      remarks.map((message): Check => ({ level: 'warn', subject: `family ${name}`, message })),
    );
    return (clusterId) => [...judgeLooseGuests(clusterId, guests.get(clusterId) ?? []), ...warnings];
  } catch (error) {
    if (!(error instanceof DatabaseError)) throw error;
    const level = error.code === 'DATABASE_MISSING' ? 'ok' : 'fail';
    const [message = ''] = error.message.split('\n');
    return () => [{ level, subject: 'database', message }];
  }
}
