-- AlterTable
ALTER TABLE "family_versions" ADD COLUMN     "kept_by_rules" TEXT COLLATE "C",
ADD COLUMN     "revoked_by_admin" BOOLEAN NOT NULL DEFAULT false;

-- CreateTable
CREATE TABLE "pending_removals" (
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "vmid" INTEGER NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "node" TEXT COLLATE "C" NOT NULL,
    "cause" TEXT COLLATE "C" NOT NULL,
    "basis" TEXT COLLATE "C" NOT NULL,
    "approved_basis" TEXT COLLATE "C",
    "passed_gate" BOOLEAN NOT NULL,
    "needs_approval" BOOLEAN NOT NULL,
    "reason_code" TEXT COLLATE "C",
    "reason" TEXT COLLATE "C",

    CONSTRAINT "pending_removals_pkey" PRIMARY KEY ("cluster_id","vmid")
);

-- CreateTable
CREATE TABLE "recovery_states" (
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "database_id" TEXT COLLATE "C" NOT NULL,
    "builds" TEXT COLLATE "C" NOT NULL DEFAULT '[]',

    CONSTRAINT "recovery_states_pkey" PRIMARY KEY ("cluster_id")
);
