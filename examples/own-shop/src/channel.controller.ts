import { Controller, Get, Header, NotFoundException } from '@nestjs/common';
import { config } from './config.js';

@Controller()
export class ChannelController {
  /** Tells the home page's widget where to read the channel. The nightly job never changes either value. */
  @Get('channel')
  @Header('cache-control', 'max-age=300')
  channel(): { url: string; activityId: string } {
    if (!config.CHANNEL_ID) throw new NotFoundException('This shop has no channel.');
    return { url: config.FLOODGATE_URL, activityId: config.CHANNEL_ID };
  }
}
