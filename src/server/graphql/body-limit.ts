/**
 * Limits the body of a GraphQL request. A roster may be much larger than everything else, but only as a single JSON
 * string, which is cheap to parse. `graphql/execution/input-limits.ts` then checks that this string is a roster.
 */
import { Readable } from 'node:stream';
import { errorCodes, type RouteShorthandOptions } from 'fastify';
import { hasRole } from '../../access/caller.ts';
import { maxRosterLength } from '../../domain/roster-file/contents.ts';
import { maxRequestBytes } from '../../graphql/execution/input-limits.ts';
import { stopAtLimit } from '../../lib/input-limits.ts';

/** JSON can spell each character as `\u00fc`. */
const maxRosterBytes = 6 * maxRosterLength;

const tooLarge = (): Error => new errorCodes.FST_ERR_CTP_BODY_TOO_LARGE();

/** The route options of `POST /graphql`. */
export const bodyLimitOptions: RouteShorthandOptions = {
  bodyLimit: maxRequestBytes + maxRosterBytes,
  // Viewers cannot create classes, so they cannot make the server buffer a roster either.
  preParsing: ({ caller, headers }, _reply, payload, done) => {
    if (Number(headers['content-length']) <= maxRequestBytes || hasRole(caller, 'TEACHER')) return done();
    const chunks = payload.iterator({ destroyOnReturn: false });
    return done(null, Readable.from(stopAtLimit(chunks, maxRequestBytes, tooLarge)));
  },
  preHandler: ({ body }, _reply, done) => {
    const isLarge = Buffer.isBuffer(body) && body.length > maxRequestBytes;
    done(isLarge && body.length - measureLongestString(body) > maxRequestBytes ? tooLarge() : undefined);
  },
};

const [quote, backslash] = Buffer.from('"\\');

/** Returns the number of bytes in the longest string of a JSON text, without parsing it. */
function measureLongestString(json: Buffer): number {
  let longest = 0;
  let start: number | undefined;
  for (let index = 0; index < json.length; index += 1) {
    if (json[index] === backslash) index += 1;
    else if (json[index] === quote) {
      if (start !== undefined) longest = Math.max(longest, index - start);
      start = start === undefined ? index : undefined;
    }
  }
  return longest;
}
