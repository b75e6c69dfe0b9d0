ALTER TABLE "templates" ADD COLUMN "content_stamp" TEXT;
ALTER TABLE "templates" ADD COLUMN "has_stale_snapshot" BOOLEAN NOT NULL DEFAULT false;
