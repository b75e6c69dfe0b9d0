ALTER TABLE "templates" ADD COLUMN "has_lost_marker" BOOLEAN NOT NULL DEFAULT false;
