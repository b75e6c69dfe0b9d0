-- CreateTable
CREATE TABLE "servers" (
    "owner" TEXT NOT NULL,
    "cluster_ids" TEXT NOT NULL,
    "started_at" TIMESTAMP(3) NOT NULL,
    "expires_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "servers_pkey" PRIMARY KEY ("owner")
);
