import { Injectable } from '@nestjs/common';

export interface InternalRequest {
  /** The complete header. */
  authorization: string | undefined;
  body: Buffer;
}

export interface InternalResponse {
  status: number;
  /** Sent as JSON, unless it is a Buffer. */
  body: object;
  /** Ends the connection after this response. */
  closes?: boolean;
}

export type InternalHandler = (request: InternalRequest) => Promise<InternalResponse>;

/** A service's own routes on its internal listener. */
@Injectable()
export class InternalRoutes {
  private readonly handlers = new Map<string, InternalHandler>();
  private readonly limits = new Map<string, number>();

  /** @param path such as `/alerts` */
  post(path: string, handler: InternalHandler, bodyBytesMax = 1_048_576): void {
    this.handlers.set(`POST ${path}`, handler);
    this.limits.set(path, bodyBytesMax);
  }

  get(path: string, handler: InternalHandler): void {
    this.handlers.set(`GET ${path}`, handler);
  }

  bodyBytesMax(path: string): number {
    return this.limits.get(path) ?? 0;
  }

  find(path: string, method = 'POST'): InternalHandler | undefined {
    return this.handlers.get(`${method} ${path}`);
  }
}
