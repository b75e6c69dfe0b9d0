ALTER TABLE "audit_events" ADD COLUMN "target" TEXT;
ALTER TABLE "audit_events" ADD COLUMN "dry_run" BOOLEAN NOT NULL DEFAULT false;

UPDATE "audit_events" SET "dry_run" = true WHERE "what" = 'planLinks' OR "input" LIKE '%"dryRun":true%';
