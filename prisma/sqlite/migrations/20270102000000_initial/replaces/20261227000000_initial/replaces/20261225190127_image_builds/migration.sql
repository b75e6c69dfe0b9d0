-- AlterTable
ALTER TABLE "replication_runs" ADD COLUMN "family" TEXT;

-- CreateTable
CREATE TABLE "image_builds" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "token" TEXT NOT NULL,
    "family" TEXT NOT NULL,
    "version" TEXT NOT NULL,
    "cluster_id" TEXT NOT NULL,
    "run_id" INTEGER,
    "state" TEXT NOT NULL DEFAULT 'BUILDING',
    "origin" TEXT NOT NULL,
    "url" TEXT NOT NULL,
    "digest" TEXT NOT NULL,
    "upstream_version" TEXT,
    "published_at" DATETIME,
    "verification" TEXT NOT NULL,
    "key_fingerprint" TEXT,
    "signed_at" DATETIME,
    "recipe_hash" TEXT NOT NULL,
    "boot_test" TEXT,
    "build_id" TEXT,
    "plan" TEXT NOT NULL DEFAULT '{}',
    "progress" TEXT NOT NULL DEFAULT '{}',
    "error_code" TEXT,
    "error_message" TEXT,
    "started_at" DATETIME NOT NULL,
    "finished_at" DATETIME,
    CONSTRAINT "image_builds_run_id_fkey" FOREIGN KEY ("run_id") REFERENCES "replication_runs" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);

-- CreateIndex
CREATE UNIQUE INDEX "image_builds_token_key" ON "image_builds"("token");

-- CreateIndex
CREATE INDEX "image_builds_family_idx" ON "image_builds"("family");

-- CreateIndex
CREATE INDEX "image_builds_run_id_idx" ON "image_builds"("run_id");

-- CreateIndex
CREATE INDEX "replication_runs_family_idx" ON "replication_runs"("family");
