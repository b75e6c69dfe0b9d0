ALTER TABLE "servers" ADD COLUMN "is_reload_rejected" BOOLEAN NOT NULL DEFAULT false;
