-- AlterTable
ALTER TABLE "replication_steps" ADD COLUMN "remote_cluster_id" TEXT;
ALTER TABLE "replication_steps" ADD COLUMN "remote_node" TEXT;
ALTER TABLE "replication_steps" ADD COLUMN "remote_upid" TEXT;
ALTER TABLE "replication_steps" ADD COLUMN "remote_vmid" INTEGER;

-- AlterTable, by hand: the engine would build the table anew, which takes long and is not needed for a column.
ALTER TABLE "templates" ADD COLUMN "source_cluster_id" TEXT REFERENCES "clusters" ("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- CreateIndex
CREATE INDEX "replication_steps_remote_cluster_id_idx" ON "replication_steps"("remote_cluster_id");
