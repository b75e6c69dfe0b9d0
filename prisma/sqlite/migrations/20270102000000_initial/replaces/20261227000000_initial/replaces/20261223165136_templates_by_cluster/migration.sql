-- DropIndex
DROP INDEX "uix_cluster_node_vmid";

-- CreateIndex
CREATE INDEX "templates_cluster_ip_node_proxmox_vmid_idx" ON "templates"("cluster_ip", "node", "proxmox_vmid");

-- CreateIndex
CREATE UNIQUE INDEX "templates_cluster_id_cluster_ip_node_proxmox_vmid_key" ON "templates"("cluster_id", "cluster_ip", "node", "proxmox_vmid");

-- By hand: the constraint of the predecessor, for rows that belong to no cluster. Those of clusters have the one above, since
-- several clusters may be on one host.
CREATE UNIQUE INDEX "uix_cluster_node_vmid" ON "templates"("cluster_ip", "node", "proxmox_vmid") WHERE "cluster_id" IS NULL;

-- By hand: rows are recorded under the host of their cluster alone, whoever else is there on another port.
UPDATE "templates" SET "cluster_ip" = (SELECT "host" FROM "clusters" WHERE "clusters"."id" = "cluster_id")
WHERE EXISTS (SELECT 1 FROM "clusters" WHERE "clusters"."id" = "cluster_id" AND "host" <> "cluster_ip")
  AND NOT EXISTS (SELECT 1 FROM "templates" AS "other" WHERE coalesce("other"."cluster_id", '') = "templates"."cluster_id" AND "other"."node" = "templates"."node"
    AND "other"."proxmox_vmid" = "templates"."proxmox_vmid" AND "other"."id" <> "templates"."id");
