-- Converts stored values to the names of version 0.2.0. Tables and columns keep their names.

-- Enums
ALTER TYPE "PlanVerdictStatus" RENAME TO "PlacementDecisionStatus";
ALTER TYPE "LooseGuestRole" RENAME TO "LeftoverGuestRole";
ALTER TYPE "LooseGuestState" RENAME TO "LeftoverGuestState";
ALTER TYPE "StepPhase" RENAME VALUE 'TAKING_BACK' TO 'ROLLING_BACK';
ALTER TYPE "PlacementDecisionStatus" RENAME VALUE 'NOT_WANTED' TO 'EXCLUDED';
ALTER TYPE "PlacementDecisionStatus" RENAME VALUE 'NOT_POSSIBLE' TO 'BLOCKED';
ALTER TYPE "ChangeKind" RENAME VALUE 'APPEARED' TO 'DISCOVERED';
ALTER TYPE "ChangeKind" RENAME VALUE 'VANISHED' TO 'MISSING';
ALTER TYPE "ChangeKind" RENAME VALUE 'RETURNED' TO 'REAPPEARED';
ALTER TYPE "ChangeKind" RENAME VALUE 'FOUND' TO 'UNTRACKED_FOUND';
ALTER TYPE "HubEventKind" RENAME VALUE 'CLUSTER_LOGIN_REFUSED' TO 'CLUSTER_AUTH_FAILED';
ALTER TYPE "HubEventKind" RENAME VALUE 'CLUSTER_RETURNED' TO 'CLUSTER_RECOVERED';
ALTER TYPE "HubEventKind" RENAME VALUE 'VERSION_APPEARED' TO 'VERSION_DISCOVERED';
ALTER TYPE "LeftoverGuestState" RENAME VALUE 'LEAVING' TO 'PENDING_REMOVAL';
ALTER TYPE "AuditOutcome" RENAME VALUE 'BEGUN' TO 'STARTED';
ALTER TYPE "AuditOutcome" RENAME VALUE 'REFUSED' TO 'DENIED';

-- Error and reason codes
CREATE TABLE "renamed_codes" ("old_code" TEXT COLLATE "C" PRIMARY KEY, "new_code" TEXT COLLATE "C" NOT NULL);
INSERT INTO "renamed_codes" VALUES
  ('NOT_MADE_HERE', 'NOT_MANAGED'),
  ('NOT_OURS', 'NOT_MANAGED'),
  ('NOT_OURS_ANY_MORE', 'NO_LONGER_MANAGED'),
  ('CHANNEL_MOVES_ITSELF', 'CHANNEL_READ_ONLY'),
  ('FAMILY_IN_FILE', 'FAMILY_READ_ONLY'),
  ('INVALID_ORDER', 'INVALID_RUN_REQUEST'),
  ('STOPPED', 'SHUTTING_DOWN'),
  ('RIGHT_MISSING', 'PRIVILEGE_MISSING'),
  ('LIST_CUT', 'GUEST_LIST_INCOMPLETE'),
  ('CLASS_DOES_NOT_ASK', 'NOT_REQUIRED_BY_CLASS'),
  ('REFUSED_BEFORE', 'PREVIOUSLY_REJECTED'),
  ('SOURCE_NOT_SEEN', 'SOURCE_UNAVAILABLE'),
  ('LOOSE_VOLUMES', 'UNREFERENCED_VOLUMES'),
  ('NO_ENTRY', 'NO_ENDPOINT'),
  ('IN_GRACE', 'IN_GRACE_PERIOD'),
  ('CD_EMPTIED', 'ISO_EJECTED'),
  ('ANSWER_TOO_LARGE', 'RESPONSE_TOO_LARGE'),
  ('MALFORMED_ANSWER', 'MALFORMED_RESPONSE'),
  ('NOT_WELL', 'CHECKS_FAILED'),
  ('ISSUER_AWAY', 'ISSUER_UNAVAILABLE'),
  ('SERVER_ANSWER', 'INVALID_RESPONSE'),
  ('SERVER_OPEN', 'AUTH_NOT_CONFIGURED'),
  ('DATABASE_RIGHTS', 'DATABASE_PERMISSION_DENIED'),
  ('DATABASE_FOREIGN', 'DATABASE_UNRECOGNIZED'),
  ('STANDBY_WRONG', 'STANDBY_INVALID'),
  ('NO_OTHER_KEY', 'PREVIOUS_KEY_MISSING');
UPDATE "audit_events" SET "code" = "new_code" FROM "renamed_codes" WHERE "code" = "old_code";
UPDATE "clusters" SET "last_error_code" = "new_code" FROM "renamed_codes" WHERE "last_error_code" = "old_code";
UPDATE "given_tags" SET "error_code" = "new_code" FROM "renamed_codes" WHERE "error_code" = "old_code";
UPDATE "hub_events" SET "code" = "new_code" FROM "renamed_codes" WHERE "code" = "old_code";
UPDATE "loose_guests" SET "reason_code" = "new_code" FROM "renamed_codes" WHERE "reason_code" = "old_code";
UPDATE "nodes" SET "last_error_code" = "new_code" FROM "renamed_codes" WHERE "last_error_code" = "old_code";
UPDATE "plan_verdicts" SET "reason_code" = "new_code" FROM "renamed_codes" WHERE "reason_code" = "old_code";
UPDATE "replication_runs" SET "error_code" = "new_code" FROM "renamed_codes" WHERE "error_code" = "old_code";
UPDATE "replication_steps" SET "error_code" = "new_code" FROM "renamed_codes" WHERE "error_code" = "old_code";
-- A step also stores the code of the failure that caused its rollback.
UPDATE "replication_steps"
SET "parameters" = replace("parameters", '"errorCode":"' || "old_code" || '"', '"errorCode":"' || "new_code" || '"')
FROM "renamed_codes"
WHERE "parameters" LIKE '%"errorCode":%' AND "parameters" LIKE '%"errorCode":"' || "old_code" || '"%';
DROP TABLE "renamed_codes";

-- Audit actions
UPDATE "audit_events" SET "what" = 'diagnoseCluster' WHERE "what" = 'examineCluster';

-- Stored JSON. JSON.stringify adds no whitespace and escapes quotes, so these patterns cannot match inside a string.
UPDATE "replication_policies" SET "policy" = replace("policy", '"sameName":"one"', '"sameName":"merge"') WHERE "policy" LIKE '%"sameName":"one"%';
UPDATE "link_states" SET "rules" = replace("rules", '"atOnce":', '"concurrency":') WHERE "rules" LIKE '%"atOnce":%';
UPDATE "replication_steps" SET "parameters" = replace("parameters", '"atOnce":', '"concurrency":') WHERE "parameters" LIKE '%"atOnce":%';
UPDATE "replication_steps" SET "basis" = replace("basis", '"way":', '"method":') WHERE "basis" LIKE '%"way":%';

-- Webhook subscriptions. The lists are rebuilt so that they stay sorted.
UPDATE "webhooks" SET "kinds" = rtrim(
  CASE WHEN ',' || "kinds" || ',' LIKE '%,APPEARED,%' THEN 'DISCOVERED,' ELSE '' END ||
  CASE WHEN ',' || "kinds" || ',' LIKE '%,VANISHED,%' THEN 'MISSING,' ELSE '' END ||
  CASE WHEN ',' || "kinds" || ',' LIKE '%,MOVED,%' THEN 'MOVED,' ELSE '' END ||
  CASE WHEN ',' || "kinds" || ',' LIKE '%,ORPHANED,%' THEN 'ORPHANED,' ELSE '' END ||
  CASE WHEN ',' || "kinds" || ',' LIKE '%,OUTDATED,%' THEN 'OUTDATED,' ELSE '' END ||
  CASE WHEN ',' || "kinds" || ',' LIKE '%,RETURNED,%' THEN 'REAPPEARED,' ELSE '' END ||
  CASE WHEN ',' || "kinds" || ',' LIKE '%,REBUILT,%' THEN 'REBUILT,' ELSE '' END ||
  CASE WHEN ',' || "kinds" || ',' LIKE '%,REGISTERED,%' THEN 'REGISTERED,' ELSE '' END ||
  CASE WHEN ',' || "kinds" || ',' LIKE '%,REMOVED,%' THEN 'REMOVED,' ELSE '' END ||
  CASE WHEN ',' || "kinds" || ',' LIKE '%,RENAMED,%' THEN 'RENAMED,' ELSE '' END ||
  CASE WHEN ',' || "kinds" || ',' LIKE '%,REPLICATED,%' THEN 'REPLICATED,' ELSE '' END ||
  CASE WHEN ',' || "kinds" || ',' LIKE '%,FOUND,%' THEN 'UNTRACKED_FOUND,' ELSE '' END,
  ','
);
UPDATE "webhooks" SET "events" = rtrim(
  CASE WHEN ',' || "events" || ',' LIKE '%,CHANNEL_MOVED,%' THEN 'CHANNEL_MOVED,' ELSE '' END ||
  CASE WHEN ',' || "events" || ',' LIKE '%,CLUSTER_LOGIN_REFUSED,%' THEN 'CLUSTER_AUTH_FAILED,' ELSE '' END ||
  CASE WHEN ',' || "events" || ',' LIKE '%,CLUSTER_CERTIFICATE_CHANGED,%' THEN 'CLUSTER_CERTIFICATE_CHANGED,' ELSE '' END ||
  CASE WHEN ',' || "events" || ',' LIKE '%,CLUSTER_RETURNED,%' THEN 'CLUSTER_RECOVERED,' ELSE '' END ||
  CASE WHEN ',' || "events" || ',' LIKE '%,CLUSTER_UNREACHABLE,%' THEN 'CLUSTER_UNREACHABLE,' ELSE '' END ||
  CASE WHEN ',' || "events" || ',' LIKE '%,RUN_FAILED,%' THEN 'RUN_FAILED,' ELSE '' END ||
  CASE WHEN ',' || "events" || ',' LIKE '%,RUN_FINISHED,%' THEN 'RUN_FINISHED,' ELSE '' END ||
  CASE WHEN ',' || "events" || ',' LIKE '%,VERSION_APPEARED,%' THEN 'VERSION_DISCOVERED,' ELSE '' END ||
  CASE WHEN ',' || "events" || ',' LIKE '%,VERSION_READY,%' THEN 'VERSION_READY,' ELSE '' END ||
  CASE WHEN ',' || "events" || ',' LIKE '%,VERSION_REVOKED,%' THEN 'VERSION_REVOKED,' ELSE '' END,
  ','
);
