-- AlterEnum
ALTER TYPE "TemplateHistory" ADD VALUE 'RECOVERED';

-- AlterEnum
ALTER TYPE "RunKind" ADD VALUE 'RECOVERY';

-- AlterEnum
ALTER TYPE "StepKind" ADD VALUE 'RECOVER';
