-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "boot_cd_drive" TEXT COLLATE "C",
ADD COLUMN     "boot_iso" TEXT COLLATE "C";
