-- CreateTable
CREATE TABLE "stage_failures" (
    "stage" TEXT COLLATE "C" NOT NULL,
    "failures" INTEGER NOT NULL,

    CONSTRAINT "stage_failures_pkey" PRIMARY KEY ("stage")
);
