-- CreateEnum
CREATE TYPE "WebhookFormat" AS ENUM ('JSON', 'SLACK', 'DISCORD', 'NTFY');

-- AlterTable
ALTER TABLE "webhooks" ADD COLUMN     "format" "WebhookFormat" NOT NULL DEFAULT 'JSON';
