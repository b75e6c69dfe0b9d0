-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "content_stamp" TEXT COLLATE "C";
