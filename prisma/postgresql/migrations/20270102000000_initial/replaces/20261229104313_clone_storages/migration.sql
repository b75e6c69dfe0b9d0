-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "clone_storage_names" TEXT COLLATE "C";
