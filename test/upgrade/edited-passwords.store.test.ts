import { expect, onTestFinished, test } from 'vitest';
import { checkInheritance } from '../../src/inventory/inheritance/comparison.ts';
import { parseInheritance } from '../../src/inventory/inheritance/values.ts';
import { executeSql } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

test.each([
  ['edited', 'created_at', 'MODIFIED'],
  ['unchanged', 'NULL', undefined],
])(
  'after the upgrade, a copy whose password 0.14.0 found %s still counts as such',
  async (_, at, integrity) => {
    const { url } = await loadRelease('0.14.0');
    await executeSql(url, `UPDATE templates SET password_changed_at = ${at}`);
    const store = await openTestStore({ url, upgrade: true });
    onTestFinished(() => store.close());

    const check = async (isReplica: boolean) => {
      const rows = await store.prisma.template.findMany({ where: { isReplica, sourceClusterId: null } });
      const records = rows.map(({ inheritance }) => parseInheritance(inheritance));
      const scanned = records.map((record) => ({ ...record, values: { cipassword: 'digest' } }));
      return new Set(scanned.map((record) => checkInheritance(record)?.integrity));
    };
    expect(await check(true)).toEqual(new Set([integrity]));
    expect(await check(false)).toEqual(new Set([undefined]));
  },
);
