ALTER TABLE "templates" ADD COLUMN "build_id" TEXT;
ALTER TABLE "templates" ADD COLUMN "integrity" TEXT NOT NULL DEFAULT 'VERIFIED';
ALTER TABLE "templates" ADD COLUMN "integrity_detail" TEXT;
