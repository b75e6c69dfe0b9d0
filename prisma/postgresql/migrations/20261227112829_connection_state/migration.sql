-- AlterTable
ALTER TABLE "clusters" ADD COLUMN     "pin_expires_at" TIMESTAMP(3),
ADD COLUMN     "reference_host" TEXT COLLATE "C",
ADD COLUMN     "token_expires_at" TIMESTAMP(3);
