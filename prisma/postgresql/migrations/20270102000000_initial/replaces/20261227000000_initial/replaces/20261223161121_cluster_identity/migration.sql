-- AlterTable
ALTER TABLE "clusters" ADD COLUMN     "identity" TEXT COLLATE "C";

-- CreateIndex
CREATE INDEX "clusters_identity_idx" ON "clusters"("identity");
