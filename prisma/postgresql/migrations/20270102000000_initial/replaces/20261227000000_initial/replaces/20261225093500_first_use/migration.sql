ALTER TABLE "clusters" ADD COLUMN "first_use" TEXT COLLATE "C";

-- The template rows of a scanned cluster prove its lineage, so nothing is trusted on first use.
UPDATE "clusters" SET "first_use" = '{}' WHERE "last_scan_at" IS NOT NULL;
