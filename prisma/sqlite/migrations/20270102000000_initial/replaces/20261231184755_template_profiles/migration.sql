ALTER TABLE "templates" ADD COLUMN "identity" TEXT;
ALTER TABLE "templates" ADD COLUMN "history" TEXT;
ALTER TABLE "templates" ADD COLUMN "data_disks" INTEGER NOT NULL DEFAULT 1;
ALTER TABLE "templates" ADD COLUMN "source_profile" TEXT;
ALTER TABLE "templates" ADD COLUMN "previous_profile" TEXT;
ALTER TABLE "templates" ADD COLUMN "may_be_newer" BOOLEAN NOT NULL DEFAULT false;

-- The tasks of these templates may have expired, so a restored backup among them would pass for a new build.
UPDATE "templates" SET "history" = 'UNKNOWN';

-- An EFI disk and a TPM disk take at most 8 MiB together. The next scan stores the exact answer.
UPDATE "templates" SET "data_disks" = 0 WHERE "kind" = 'QEMU' AND "disk_bytes" <= 8388608;
