-- WebhookFormat gains GOTIFY. SQLite stores enums as text, so no table changes.
SELECT 1;
