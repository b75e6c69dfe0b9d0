-- CreateTable
CREATE TABLE "pending_removals" (
    "cluster_id" TEXT NOT NULL,
    "vmid" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "node" TEXT NOT NULL,
    "cause" TEXT NOT NULL,
    "basis" TEXT NOT NULL,
    "approved_basis" TEXT,
    "passed_gate" BOOLEAN NOT NULL,
    "needs_approval" BOOLEAN NOT NULL,
    "reason_code" TEXT,
    "reason" TEXT,

    PRIMARY KEY ("cluster_id", "vmid")
);

-- CreateTable
CREATE TABLE "recovery_states" (
    "cluster_id" TEXT NOT NULL PRIMARY KEY,
    "database_id" TEXT NOT NULL,
    "builds" TEXT NOT NULL DEFAULT '[]'
);

-- AlterTable
ALTER TABLE "family_versions" ADD COLUMN "kept_by_rules" TEXT;
ALTER TABLE "family_versions" ADD COLUMN "revoked_by_admin" BOOLEAN NOT NULL DEFAULT false;
