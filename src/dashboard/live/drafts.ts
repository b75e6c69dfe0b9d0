/** Stores the unsaved edits of forms for as long as the browser's tab is open. */

/** The edited fields, each with the saved value at the time of the first edit. */
export type Edits<Form> = { readonly [Name in keyof Form]?: { from: Form[Name]; to: Form[Name] } };

const prefix = 'template-hub-draft ';
const ownerKey = `${prefix}owner`;

export function readDraft<Form>(key: string): Edits<Form> {
  return JSON.parse(sessionStorage.getItem(prefix + key) ?? '{}');
}

export function writeDraft<Form>(key: string, edits: Edits<Form>): void {
  sessionStorage.removeItem(prefix + key);
  try {
    if (Object.keys(edits).length > 0) sessionStorage.setItem(prefix + key, JSON.stringify(edits));
  } catch (error) {
    // A form that exceeds the browser's quota must still be usable.
    if (!(error instanceof DOMException)) throw error;
  }
}

/** Deletes the drafts if they belong to another user. A user whose session has expired gets them back by signing in. */
export function claimDrafts(userId: string): void {
  if (sessionStorage.getItem(ownerKey) === userId) return;
  clearDrafts();
  sessionStorage.setItem(ownerKey, userId);
}

export function clearDrafts(): void {
  for (const key of Object.keys(sessionStorage)) if (key.startsWith(prefix)) sessionStorage.removeItem(key);
}
