import { randomUUID } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { Body, Controller, Post, Res, UnauthorizedException, createParamDecorator } from '@nestjs/common';
import { z } from 'zod';
import { database } from './database.js';

const login = z.object({ name: z.string().regex(/^[\w.-]{1,64}$/, 'Use letters and digits, without spaces.') });

/** Stands in for your own login, and accepts any name. Customers never log in to Floodgate. */
@Controller('login')
export class LoginController {
  @Post()
  logIn(
    @Body({ schema: login }) { name }: z.infer<typeof login>,
    @Res({ passthrough: true }) response: ServerResponse,
  ) {
    const session = randomUUID();
    database.prepare('INSERT INTO sessions VALUES (?, ?)').run(session, name);
    response.setHeader('set-cookie', `session=${session}; HttpOnly; SameSite=Lax`);
    return { name };
  }
}

/** The ID of the customer who is logged in. */
export const Customer = createParamDecorator((_data, context): string => {
  const { cookie = '' } = context.switchToHttp().getRequest<IncomingMessage>().headers;
  const [, session = ''] = /(?:^|; )session=([\w-]+)/.exec(cookie) ?? [];
  const row = database.prepare('SELECT customer FROM sessions WHERE id = ?').get(session);
  if (!row) throw new UnauthorizedException('Please log in.');
  return row.customer as string;
});
