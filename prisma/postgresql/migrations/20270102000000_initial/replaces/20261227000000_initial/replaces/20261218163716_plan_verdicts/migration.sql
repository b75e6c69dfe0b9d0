-- CreateEnum
CREATE TYPE "PlanVerdictStatus" AS ENUM ('NOT_WANTED', 'SHARED', 'NOT_POSSIBLE', 'FAILED', 'OUTDATED');

-- CreateTable
CREATE TABLE "plan_verdicts" (
    "cluster_id" TEXT NOT NULL,
    "source_vmid" INTEGER NOT NULL,
    "node" TEXT NOT NULL,
    "status" "PlanVerdictStatus" NOT NULL,
    "reason_code" TEXT NOT NULL,
    "reason" TEXT NOT NULL,

    CONSTRAINT "plan_verdicts_pkey" PRIMARY KEY ("cluster_id","source_vmid","node")
);

-- AddForeignKey
ALTER TABLE "plan_verdicts" ADD CONSTRAINT "plan_verdicts_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters"("id") ON DELETE CASCADE ON UPDATE CASCADE;
