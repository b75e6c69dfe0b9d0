-- AlterEnum
ALTER TYPE "ChangeKind" ADD VALUE 'RECOVERED';
