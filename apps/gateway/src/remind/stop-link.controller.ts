import { Controller } from '@nestjs/common';
import { Operation, writtenByHandler, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';
import { stopPageHeaders, stopPageHtml } from './stop-page.js';

/** The link in a reminder. Mail scanners open links, so a GET only shows a button, and a POST stops the reminder (RFC 8058). */
@Controller()
export class StopLinkController {
  constructor(private readonly services: Services) {}

  @Operation('getStopPage')
  getStopPage(call: Call<'getStopPage'>): Promise<OperationResult | typeof writtenByHandler> {
    return this.show(call, { stops: false });
  }

  @Operation('stopReminder', { raw: true })
  stopReminder(call: Call<'stopReminder'>): Promise<OperationResult | typeof writtenByHandler> {
    return this.show(call, { stops: true });
  }

  private async show(
    { path, reply }: Call<'getStopPage' | 'stopReminder'>,
    { stops }: { stops: boolean },
  ): Promise<OperationResult | typeof writtenByHandler> {
    const page = await this.services.request('use-stop-link', { token: path.id, stops });
    if (!page.ok) return page;
    reply.code(200).headers(stopPageHeaders).send(stopPageHtml(page.value));
    return writtenByHandler;
  }
}
