ALTER TABLE "loose_guests" RENAME TO "leftover_guests";
ALTER TABLE "leftover_guests" RENAME CONSTRAINT "loose_guests_pkey" TO "leftover_guests_pkey";
ALTER TABLE "leftover_guests" RENAME CONSTRAINT "loose_guests_cluster_id_fkey" TO "leftover_guests_cluster_id_fkey";
ALTER TABLE "leftover_guests" RENAME CONSTRAINT "loose_guests_class_id_fkey" TO "leftover_guests_class_id_fkey";
ALTER INDEX "loose_guests_class_id_idx" RENAME TO "leftover_guests_class_id_idx";
ALTER INDEX "loose_guests_cluster_id_vmid_key" RENAME TO "leftover_guests_cluster_id_vmid_key";
ALTER SEQUENCE "loose_guests_id_seq" RENAME TO "leftover_guests_id_seq";

ALTER TABLE "leaving_originals" RENAME TO "pending_original_removals";
ALTER TABLE "pending_original_removals" RENAME CONSTRAINT "leaving_originals_pkey" TO "pending_original_removals_pkey";
ALTER TABLE "pending_original_removals" RENAME CONSTRAINT "leaving_originals_template_id_fkey" TO "pending_original_removals_template_id_fkey";

ALTER TABLE "plan_verdicts" RENAME TO "placement_decisions";
ALTER TABLE "placement_decisions" RENAME CONSTRAINT "plan_verdicts_pkey" TO "placement_decisions_pkey";
ALTER TABLE "placement_decisions" RENAME CONSTRAINT "plan_verdicts_cluster_id_fkey" TO "placement_decisions_cluster_id_fkey";

ALTER TABLE "given_tags" RENAME TO "applied_tags";
ALTER TABLE "applied_tags" RENAME CONSTRAINT "given_tags_pkey" TO "applied_tags_pkey";
ALTER TABLE "applied_tags" RENAME CONSTRAINT "given_tags_cluster_id_fkey" TO "applied_tags_cluster_id_fkey";
ALTER INDEX "given_tags_family_idx" RENAME TO "applied_tags_family_idx";

ALTER TABLE "audit_events" RENAME COLUMN "who" TO "actor";
ALTER TABLE "audit_events" RENAME COLUMN "origin" TO "client_address";
ALTER TABLE "audit_events" RENAME COLUMN "what" TO "action";
ALTER TABLE "channel_moves" RENAME COLUMN "who" TO "actor";
ALTER TABLE "class_machines" RENAME COLUMN "made_here" TO "managed";
ALTER TABLE "families" RENAME COLUMN "place" TO "priority";
ALTER TABLE "families" RENAME COLUMN "remarks" TO "warnings";
ALTER TABLE "family_versions" RENAME COLUMN "appeared_at" TO "first_seen_at";
ALTER TABLE "leftover_guests" RENAME COLUMN "looked_at" TO "last_checked_at";
ALTER TABLE "link_states" RENAME COLUMN "last_turn_at" TO "last_scheduled_at";
ALTER TABLE "replication_steps" RENAME COLUMN "copy_vmid" TO "clone_source_vmid";
ALTER TABLE "replication_steps" RENAME COLUMN "copy_node" TO "clone_source_node";
ALTER TABLE "replication_steps" RENAME COLUMN "way" TO "method";
ALTER TABLE "replication_steps" RENAME COLUMN "refused_at" TO "rejected_at";

ALTER TABLE "clusters" ADD COLUMN "pin_expires_at" TIMESTAMP(3);
ALTER TABLE "clusters" ADD COLUMN "reference_host" TEXT COLLATE "C";
ALTER TABLE "clusters" ADD COLUMN "token_expires_at" TIMESTAMP(3);

-- Link rules now come from the clusters file only. A link whose stored rules differ from the file is paused, and keeps
-- them to be reported. Otherwise only a stored pause remains.
ALTER TABLE "link_states" RENAME COLUMN "rules" TO "edited_rules";
ALTER TABLE "link_states" RENAME COLUMN "stored_at" TO "paused_at";
UPDATE "link_states"
SET "edited_rules" = NULL, "paused_at" = CASE WHEN "edited_rules"::jsonb ->> 'paused' = 'true' THEN "paused_at" END
WHERE "edited_rules"::jsonb - 'paused' = "file_rules"::jsonb - 'paused';
UPDATE "link_states" SET "edited_rules" = ("edited_rules"::jsonb - 'paused')::text;
