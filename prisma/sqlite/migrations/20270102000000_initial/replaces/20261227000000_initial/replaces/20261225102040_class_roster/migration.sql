-- AlterTable
ALTER TABLE "classes" ADD COLUMN "owner" TEXT;
ALTER TABLE "classes" ADD COLUMN "owner_id" TEXT;

-- AlterTable
ALTER TABLE "class_machines" ADD COLUMN "proxmox_user" TEXT;
