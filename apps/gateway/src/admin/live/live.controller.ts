import { Controller } from '@nestjs/common';
import { Operation, writtenByHandler, type OperationResult, type Call } from '../../openapi/operation.decorator.js';
import { LiveStreams } from './live-streams.js';

@Controller()
export class LiveController {
  constructor(private readonly streams: LiveStreams) {}

  @Operation('streamLiveSale')
  async streamLiveSale(call: Call<'streamLiveSale'>): Promise<OperationResult | typeof writtenByHandler> {
    return (await this.streams.follow(call)) ?? writtenByHandler;
  }
}
