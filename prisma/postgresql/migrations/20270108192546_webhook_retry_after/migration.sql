-- AlterTable
ALTER TABLE "webhooks" ADD COLUMN     "retry_after" TIMESTAMP(3);
