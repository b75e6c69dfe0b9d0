ALTER TABLE "classes" ADD COLUMN "source_build_id" TEXT;
ALTER TABLE "classes" ADD COLUMN "source_name" TEXT;
ALTER TABLE "family_versions" ADD COLUMN "builds" TEXT NOT NULL DEFAULT '{}';
ALTER TABLE "templates" ADD COLUMN "machine_id" TEXT;
