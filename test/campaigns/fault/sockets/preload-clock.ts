/** Preloaded into the server to speed up its clock. The import URL has the arguments of `createScaledClock`. */
import { systemClock } from '../../../../src/lib/clock.ts';
import { createScaledClock } from '../../../support/scaled-clock.ts';

const { searchParams } = new URL(import.meta.url);
Object.assign(
  systemClock,
  createScaledClock(Number(searchParams.get('speed')), Number(searchParams.get('origin'))),
);
