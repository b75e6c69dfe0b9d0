-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "disk_record" TEXT COLLATE "C";
