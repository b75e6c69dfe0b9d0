-- SQLite stores an enum as text, so the new values of "RunTrigger" change no table.
SELECT 1;
