/**
 * Options for a single server on simulated time. Heartbeats and database polls only concern other processes, and doing
 * them every few seconds would cost more than the work itself.
 */
export const slowPolls = { leaseMs: 280_000, databasePollMs: 60_000 };
