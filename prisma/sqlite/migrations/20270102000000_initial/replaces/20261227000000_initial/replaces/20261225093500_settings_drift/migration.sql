ALTER TABLE "templates" ADD COLUMN "settings_baseline" TEXT;
ALTER TABLE "templates" ADD COLUMN "origin_settings" TEXT;
ALTER TABLE "templates" ADD COLUMN "visible_digest" TEXT;
ALTER TABLE "templates" ADD COLUMN "password_changed_at" DATETIME;
