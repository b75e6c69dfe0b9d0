/** The result of one diagnostic check. */
export interface DoctorCheck {
  /** The severity of the result. `warn` needs attention; `fail` means that an operation will not work. */
  readonly level: 'ok' | 'warn' | 'fail';
  /** The area checked, such as `connection`, `privileges` or `time`. */
  readonly subject: string;
  readonly message: string;
  /** Commands that fix the problem. Run `pveum` on a cluster node, and `hub` on the Template Hub host. */
  readonly commands?: readonly string[];
}

export interface Diagnosis {
  readonly clusterId: string;
  readonly checks: readonly DoctorCheck[];
}
