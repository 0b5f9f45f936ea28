import { Catch, HttpException, Logger, type ArgumentsHost, type ExceptionFilter } from '@nestjs/common';
import { because, refuse, refuseField, type Refusal } from '@floodgate/contracts';
import { partOf, workFor } from '@floodgate/platform';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { ServedRoutes } from '../openapi/served-routes.js';
import { sendProblem } from '../http/problem.js';
import type { PageFiles } from '../pages/page-files.js';

/**
 * Turns exceptions into problem documents. Refusals are not thrown, so an exception is a malformed request or a bug.
 */
@Catch()
export class ProblemFilter implements ExceptionFilter {
  private readonly logger = new Logger('Problem');

  constructor(
    private readonly routes: ServedRoutes,
    private readonly pages: PageFiles,
  ) {}

  catch(exception: unknown, host: ArgumentsHost): void {
    const request = host.switchToHttp().getRequest<FastifyRequest>();
    const reply = host.switchToHttp().getResponse<FastifyReply>();
    // The client disconnected during its request.
    if (request.raw.destroyed && !request.raw.complete) return;
    if (reply.sent) {
      this.log(exception, request);
      return;
    }
    if (request.is404 && this.pages.sendMissing(request, reply)) return;
    // Keeps the connection open while the client still sends a too large body: otherwise it would see a reset instead
    // of the response. The rest is read and dropped, until the request's time-out.
    if (statusOf(exception) === 413 && request.headers['content-length'] !== undefined)
      reply.removeHeader('connection');
    sendProblem(reply, this.refusalOf(exception, request, reply));
  }

  private refusalOf(exception: unknown, request: FastifyRequest, reply: FastifyReply): Refusal {
    if (request.is404) return this.unknownRoute(request, reply);
    switch (statusOf(exception)) {
      case 400:
        return refuseField('', 'request-unreadable');
      case 404:
      case 414:
        return refuse('NOT_FOUND', 'path-not-found');
      case 413:
        return refuse('PAYLOAD_TOO_LARGE', because('body-too-large', { maxBytes: request.routeOptions.bodyLimit }));
      case 415:
        return refuse(
          'UNSUPPORTED_MEDIA_TYPE',
          because('body-type-unsupported', {
            types: request.routeOptions.config.route?.operation.bodyTypes.join(' or ') || 'application/json',
          }),
        );
      default:
        this.log(exception, request);
        return refuse('INTERNAL', 'internal-error');
    }
  }

  private log(exception: unknown, { id }: FastifyRequest): void {
    partOf(workFor(id), () => this.logger.error(exception instanceof Error ? exception : String(exception)));
  }

  private unknownRoute(request: FastifyRequest, reply: FastifyReply): Refusal {
    const methods = this.routes.methodsOf(request.url);
    if (methods.length === 0) return refuse('NOT_FOUND', 'path-not-found');
    reply.header('allow', methods.join(', '));
    return refuse('METHOD_NOT_ALLOWED', because('method-not-allowed', { methods }));
  }
}

/** The status of an error that Fastify or Nest threw about a request; 500 for all others. */
function statusOf(exception: unknown): number {
  if (exception instanceof HttpException) return exception.getStatus();
  const { name, statusCode } = exception as { name?: unknown; statusCode?: unknown };
  return name === 'FastifyError' && typeof statusCode === 'number' ? statusCode : 500;
}
