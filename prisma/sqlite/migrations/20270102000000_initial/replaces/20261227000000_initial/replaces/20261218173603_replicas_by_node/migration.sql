-- DropIndex
DROP INDEX "templates_cluster_id_source_vmid_idx";

-- CreateIndex
CREATE INDEX "templates_cluster_id_source_vmid_node_idx" ON "templates"("cluster_id", "source_vmid", "node");
