ALTER TABLE "family_versions" ADD COLUMN "revokes_later" BOOLEAN NOT NULL DEFAULT false;

CREATE INDEX "templates_build_id_version_id_idx" ON "templates"("build_id", "version_id");
