import type { IdentifyLocalUser } from '../../src/server/auth/local-user.ts';

/** Takes every caller for the server's own user, so that a test needs neither a token nor `/proc`. */
export const asOwnUser: IdentifyLocalUser = async () => 'TRUSTED';
