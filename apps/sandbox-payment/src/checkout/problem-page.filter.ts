import { Catch, HttpException, type ArgumentsHost, type ExceptionFilter } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { problemPage } from './checkout-page.js';

export const wantsPage = (accept: string | undefined): boolean => accept?.includes('text/html') ?? false;

/** Answers refusals to a browser with a page instead of JSON. */
@Catch(HttpException)
export class ProblemPageFilter implements ExceptionFilter<HttpException> {
  catch(refusal: HttpException, host: ArgumentsHost): void {
    const http = host.switchToHttp();
    const reply = http.getResponse<FastifyReply>().status(refusal.getStatus());
    if (wantsPage(http.getRequest<FastifyRequest>().headers.accept))
      void reply.type('text/html; charset=utf-8').send(problemPage(`We couldn't continue: ${refusal.message}.`));
    // Sets the type, because the route may have set it to HTML.
    else void reply.type('application/json; charset=utf-8').send(refusal.getResponse());
  }
}
