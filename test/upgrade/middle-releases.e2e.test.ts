import { test } from 'vitest';
import { expectWorkContinued, middleReleases } from './support/continue-release.ts';

test.each(middleReleases)('a server continues the work of version %s', expectWorkContinued);
