-- CreateTable
CREATE TABLE "given_tags" (
    "cluster_id" TEXT NOT NULL,
    "vmid" INTEGER NOT NULL,
    "generation" TEXT NOT NULL,
    "wanted" TEXT,
    "channels" TEXT NOT NULL DEFAULT '',
    "failures" INTEGER NOT NULL DEFAULT 0,
    "error_code" TEXT,
    "error_message" TEXT,
    "retry_at" DATETIME,
    "family" TEXT,

    PRIMARY KEY ("cluster_id", "vmid"),
    CONSTRAINT "given_tags_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

-- CreateIndex
CREATE INDEX "given_tags_family_idx" ON "given_tags"("family");
