ALTER TABLE "templates" ADD COLUMN "settings_baseline" TEXT COLLATE "C";
ALTER TABLE "templates" ADD COLUMN "origin_settings" TEXT COLLATE "C";
ALTER TABLE "templates" ADD COLUMN "visible_digest" TEXT COLLATE "C";
ALTER TABLE "templates" ADD COLUMN "password_changed_at" TIMESTAMP(3);
ALTER TYPE "StepKind" ADD VALUE 'UPDATE';
