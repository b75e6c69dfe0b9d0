-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "assigned_name" TEXT COLLATE "C";
