/** Finds which guests were cloned from a template. It reads Proxmox on request, and stores nothing. */
export type { Clone, ClonedImage, CloneReport } from './plan/report.ts';
export { createCloneService, type CloneService } from './service.ts';
