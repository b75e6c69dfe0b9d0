-- ChangeKind gains MODIFIED, REVOKED and UNREVOKED. SQLite stores enums as text, so no table changes.
SELECT 1;
