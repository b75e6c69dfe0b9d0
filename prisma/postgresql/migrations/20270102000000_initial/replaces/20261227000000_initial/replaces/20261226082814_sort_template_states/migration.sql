-- PostgreSQL sorts an enum in declaration order. Declare the states alphabetically, as SQLite sorts them.
ALTER TYPE "TemplateState" RENAME TO "TemplateState_old";
CREATE TYPE "TemplateState" AS ENUM ('MISSING', 'ORPHANED', 'OUTDATED', 'PRESENT');
ALTER TABLE "templates"
    ALTER COLUMN "state" DROP DEFAULT,
    ALTER COLUMN "state" TYPE "TemplateState" USING "state"::text::"TemplateState",
    ALTER COLUMN "state" SET DEFAULT 'PRESENT';
DROP TYPE "TemplateState_old";
