-- AlterTable
ALTER TABLE "templates" ADD COLUMN "trust_facts" TEXT;
ALTER TABLE "templates" ADD COLUMN "trust_verdict" TEXT;
