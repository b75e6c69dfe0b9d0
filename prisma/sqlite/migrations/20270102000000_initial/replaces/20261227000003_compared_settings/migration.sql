-- A row now holds its own settings instead of its original's. The next scan fills them in.
ALTER TABLE "templates" RENAME COLUMN "origin_settings" TO "compared_settings";
UPDATE "templates" SET "compared_settings" = NULL WHERE "compared_settings" IS NOT NULL;
