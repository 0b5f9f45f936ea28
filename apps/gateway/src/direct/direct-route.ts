import type { IncomingMessage } from 'node:http';
import { isPlainUtf8 } from '../http/readable-request.js';
import { operationOf, type Operation } from '../openapi/openapi-document.js';
import type { OperationOptions } from '../openapi/operation.decorator.js';
import { compileRequest } from '../openapi/request-validator.js';

const saleIdPattern = /^[A-Za-z0-9]{1,64}$/;
/** An id without escapes. Never only dots, which would name another path. */
const idPattern = /^[A-Za-z0-9][\w.~-]{0,63}$/;

/** An operation whose requests are served before Fastify sees them. Its path has one parameter. */
export class DirectRoute {
  readonly operation: Operation;
  /** Validates a request against the OpenAPI document. */
  readonly validate: ReturnType<typeof compileRequest>;
  private readonly pathStart: string;
  private readonly parameter: string;
  private readonly pathEnd: string;

  constructor(id: string, options: OperationOptions = {}) {
    this.operation = operationOf(id);
    this.validate = compileRequest(this.operation, options);
    [this.pathStart = '', this.parameter = '', this.pathEnd = ''] = this.operation.path.split(/[{}]/);
  }

  /** The sale in the path of a request. Null for requests to other routes, and for a path with escapes. */
  saleIdOf(raw: IncomingMessage): string | null {
    return this.inPath(raw, saleIdPattern);
  }

  /** As {@link saleIdOf}, for a path with another parameter. */
  paramsOf(raw: IncomingMessage): Record<string, string> | null {
    const id = this.inPath(raw, idPattern);
    return id === null ? null : { [this.parameter]: id };
  }

  /** Whether the body is JSON in UTF-8 whose length is known and allowed. */
  hasPlainBody({ headers }: IncomingMessage): boolean {
    const length = Number(headers['content-length'] ?? NaN);
    return (
      length > 0 &&
      length <= this.operation.bodyBytesMax &&
      headers.expect === undefined &&
      /^application\/json *(?:;|$)/i.test(headers['content-type'] ?? '') &&
      isPlainUtf8(headers)
    );
  }

  private inPath({ method, url = '' }: IncomingMessage, pattern: RegExp): string | null {
    if (method !== this.operation.method || !url.startsWith(this.pathStart) || !url.endsWith(this.pathEnd)) return null;
    const value = url.slice(this.pathStart.length, url.length - this.pathEnd.length);
    return pattern.test(value) ? value : null;
  }
}
