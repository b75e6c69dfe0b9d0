-- CreateEnum
CREATE TYPE "TrustVerdict" AS ENUM ('TRUSTED', 'INHERITED', 'ACCEPTED', 'UNTRUSTED', 'PROVISIONAL', 'HELD');

-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "trust_facts" TEXT COLLATE "C",
ADD COLUMN     "trust_verdict" "TrustVerdict";
