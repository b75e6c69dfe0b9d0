ALTER TABLE "classes" ADD COLUMN "marker_key" TEXT;
UPDATE "classes" SET "marker_key" = lower(hex(randomblob(16)));
