-- AlterEnum
ALTER TYPE "StepKind" ADD VALUE 'TRANSFER';

-- AlterEnum
ALTER TYPE "LooseGuestRole" ADD VALUE 'TRANSFER';

-- AlterTable
ALTER TABLE "replication_steps" ADD COLUMN     "remote_cluster_id" TEXT,
ADD COLUMN     "remote_node" TEXT,
ADD COLUMN     "remote_upid" TEXT,
ADD COLUMN     "remote_vmid" INTEGER;

-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "source_cluster_id" TEXT;

-- CreateIndex
CREATE INDEX "replication_steps_remote_cluster_id_idx" ON "replication_steps"("remote_cluster_id");

-- AddForeignKey
ALTER TABLE "templates" ADD CONSTRAINT "templates_source_cluster_id_fkey" FOREIGN KEY ("source_cluster_id") REFERENCES "clusters"("id") ON DELETE SET NULL ON UPDATE CASCADE;
