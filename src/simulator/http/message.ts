/** An HTTP request to the simulator, received over a socket or through a direct function call. */
export interface RawRequest {
  /** The ID of the cluster that receives the request. Defaults to the first simulated cluster. */
  readonly cluster?: string | undefined;
  /** The node that receives the request. Defaults to the first running node. */
  readonly node?: string | undefined;
  readonly method: string;
  /** Path and query exactly as sent: `/api2/json/cluster/resources?type=vm`. */
  readonly path: string;
  /** The request headers, keyed by lowercase name. */
  readonly headers?: Readonly<Record<string, string | undefined>>;
  readonly body?: string | Uint8Array | undefined;
  /** Reads the body from the socket if it has not been received yet. */
  readonly receive?: (() => Promise<Uint8Array>) | undefined;
}

/** A request with a text body. Observers receive the body of an upload decoded as UTF-8. */
export interface SimulatorRequest extends RawRequest {
  readonly body?: string | undefined;
}

export interface SimulatorResponse {
  readonly status: number;
  /** The HTTP reason phrase. Older Proxmox versions report the error message only here. */
  readonly reason: string;
  readonly headers: readonly (readonly [name: string, value: string])[];
  readonly body: string;
  /** The compressed body, sent in place of `body`. */
  readonly encoded?: Uint8Array;
}
