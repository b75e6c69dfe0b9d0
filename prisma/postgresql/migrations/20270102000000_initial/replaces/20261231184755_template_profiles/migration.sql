-- CreateEnum
CREATE TYPE "TemplateHistory" AS ENUM ('CONVERTED', 'RESTORED', 'UNKNOWN');

-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "data_disks" INTEGER NOT NULL DEFAULT 1,
ADD COLUMN     "history" "TemplateHistory",
ADD COLUMN     "identity" TEXT COLLATE "C",
ADD COLUMN     "may_be_newer" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "previous_profile" TEXT COLLATE "C",
ADD COLUMN     "source_profile" TEXT COLLATE "C";

-- The tasks of these templates may have expired, so a restored backup among them would pass for a new build.
UPDATE "templates" SET "history" = 'UNKNOWN';

-- An EFI disk and a TPM disk take at most 8 MiB together. The next scan stores the exact answer.
UPDATE "templates" SET "data_disks" = 0 WHERE "kind" = 'QEMU' AND "disk_bytes" <= 8388608;
