/** Why something failed, is blocked or needs attention: a stable code for programs and a sentence for people. */
export interface Reason<Code = string> {
  readonly code: Code;
  readonly message: string;
}
