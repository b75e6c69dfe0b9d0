import type { ClassService } from '../features/classes/service/class-service.ts';
import type { FamilyService } from '../features/families/service/family-service.ts';
import type { Doctor } from '../features/doctor/doctor.ts';
import type { LinkService } from '../features/links/create-links.ts';
import type { Replicator } from '../features/replication/replicator.ts';
import type { TokenService } from '../access/token-service.ts';
import type { WebhookService } from '../webhooks/webhook-service.ts';

/** The part of the replicator that the API uses. */
export type ReplicationService = Pick<
  Replicator,
  | 'cancel'
  | 'events'
  | 'findHolds'
  | 'pause'
  | 'plan'
  | 'progress'
  | 'readPolicies'
  | 'readSchedule'
  | 'removeReplicas'
  | 'request'
  | 'resetPolicy'
  | 'resume'
  | 'retry'
  | 'scan'
  | 'setPolicy'
>;

/** Everything that a resolver may do beyond reading the store. What is absent is not available (offline). */
export interface Services {
  readonly replicator?: ReplicationService;
  readonly classes?: ClassService;
  readonly doctor?: Doctor;
  readonly links?: LinkService;
  readonly families?: FamilyService;
  readonly webhooks?: WebhookService;
  readonly tokens?: TokenService;
}
