-- AlterTable
ALTER TABLE "templates" ADD COLUMN "boot_cd_drive" TEXT;
ALTER TABLE "templates" ADD COLUMN "boot_iso" TEXT;
