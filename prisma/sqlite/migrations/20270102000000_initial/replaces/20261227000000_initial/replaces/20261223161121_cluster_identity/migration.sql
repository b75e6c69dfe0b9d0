-- AlterTable
ALTER TABLE "clusters" ADD COLUMN "identity" TEXT;

-- CreateIndex
CREATE INDEX "clusters_identity_idx" ON "clusters"("identity");
