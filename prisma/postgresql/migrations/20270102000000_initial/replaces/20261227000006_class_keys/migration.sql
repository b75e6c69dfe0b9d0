ALTER TABLE "classes" ADD COLUMN "marker_key" TEXT COLLATE "C";
UPDATE "classes" SET "marker_key" = replace(gen_random_uuid()::text, '-', '');
