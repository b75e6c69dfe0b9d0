/**
 * Durable operations on a Proxmox guest, shared by all features. `phases/` holds the building blocks of step handlers
 * (clone, configure, migrate, convert, start, register, roll back); each inspects the guest before it acts, so it is safe
 * to repeat after a crash. `preconditions/` holds the rules that planners check first. Every deletion goes through
 * `beginDeletion` in `removal/deletion.ts`.
 */

export {};
