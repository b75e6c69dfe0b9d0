-- AlterTable
ALTER TABLE "class_machines" ADD COLUMN "reserved_vmid" INTEGER;
ALTER TABLE "class_machines" ADD COLUMN "saved_identity" TEXT;
