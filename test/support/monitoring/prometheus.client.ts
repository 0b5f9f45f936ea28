/** A series in the result of a query: its labels and its current value. */
export interface Sample {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: number;
}

export interface Alert {
  readonly state: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

/** Sends requests to the HTTP API of a Prometheus server. */
export class PrometheusClient {
  constructor(private readonly url: string) {}

  /** @throws an error with Prometheus's explanation if the request fails */
  async request<T>(what: string, parameters: Record<string, string> = {}): Promise<T> {
    const response = await fetch(`${this.url}/api/v1/${what}?${new URLSearchParams(parameters).toString()}`);
    const result = (await response.json()) as { status: string; data: T; error?: string };
    if (result.status !== 'success') throw new Error(`${what}: ${result.error}`);
    return result.data;
  }

  async query(query: string): Promise<Sample[]> {
    const { result } = await this.request<{ result: { metric: Record<string, string>; value: [number, string] }[] }>(
      'query',
      { query },
    );
    return result.map(({ metric, value }) => ({ metric, value: Number(value[1]) }));
  }

  /** Returns the firing alerts, without those that still wait for the end of their `for` time. */
  async firing(): Promise<Alert[]> {
    const { alerts } = await this.request<{ alerts: Alert[] }>('alerts');
    return alerts.filter(({ state }) => state === 'firing');
  }
}
