-- CreateEnum
CREATE TYPE "ImageBuildState" AS ENUM ('BUILDING', 'SUCCEEDED', 'FAILED', 'CANCELLED');

-- CreateEnum
CREATE TYPE "ImageVerification" AS ENUM ('SIGNATURE', 'CHECKSUM', 'PINNED_DIGEST');

-- CreateEnum
CREATE TYPE "BootTestResult" AS ENUM ('PASSED', 'FAILED', 'SKIPPED');

-- AlterEnum
ALTER TYPE "RunKind" ADD VALUE 'BUILD';

-- AlterEnum

ALTER TYPE "StepPhase" ADD VALUE 'DOWNLOADING';
ALTER TYPE "StepPhase" ADD VALUE 'IMPORTING';
ALTER TYPE "StepPhase" ADD VALUE 'CUSTOMIZING';
ALTER TYPE "StepPhase" ADD VALUE 'TESTING';

-- AlterEnum
ALTER TYPE "StepKind" ADD VALUE 'BUILD';

-- AlterTable
ALTER TABLE "replication_runs" ADD COLUMN     "family" TEXT COLLATE "C";

-- CreateTable
CREATE TABLE "image_builds" (
    "id" SERIAL NOT NULL,
    "token" TEXT COLLATE "C" NOT NULL,
    "family" TEXT COLLATE "C" NOT NULL,
    "version" TEXT COLLATE "C" NOT NULL,
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "run_id" INTEGER,
    "state" "ImageBuildState" NOT NULL DEFAULT 'BUILDING',
    "origin" TEXT COLLATE "C" NOT NULL,
    "url" TEXT COLLATE "C" NOT NULL,
    "digest" TEXT COLLATE "C" NOT NULL,
    "upstream_version" TEXT COLLATE "C",
    "published_at" TIMESTAMP(3),
    "verification" "ImageVerification" NOT NULL,
    "key_fingerprint" TEXT COLLATE "C",
    "signed_at" TIMESTAMP(3),
    "recipe_hash" TEXT COLLATE "C" NOT NULL,
    "boot_test" "BootTestResult",
    "build_id" TEXT COLLATE "C",
    "plan" TEXT COLLATE "C" NOT NULL DEFAULT '{}',
    "progress" TEXT COLLATE "C" NOT NULL DEFAULT '{}',
    "error_code" TEXT COLLATE "C",
    "error_message" TEXT COLLATE "C",
    "started_at" TIMESTAMP(3) NOT NULL,
    "finished_at" TIMESTAMP(3),

    CONSTRAINT "image_builds_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE UNIQUE INDEX "image_builds_token_key" ON "image_builds"("token");

-- CreateIndex
CREATE INDEX "image_builds_family_idx" ON "image_builds"("family");

-- CreateIndex
CREATE INDEX "image_builds_run_id_idx" ON "image_builds"("run_id");

-- CreateIndex
CREATE INDEX "replication_runs_family_idx" ON "replication_runs"("family");

-- AddForeignKey
ALTER TABLE "image_builds" ADD CONSTRAINT "image_builds_run_id_fkey" FOREIGN KEY ("run_id") REFERENCES "replication_runs"("id") ON DELETE SET NULL ON UPDATE CASCADE;
