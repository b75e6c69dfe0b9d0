-- AlterTable
ALTER TABLE "class_machines" ADD COLUMN     "reserved_vmid" INTEGER,
ADD COLUMN     "saved_identity" TEXT COLLATE "C";
