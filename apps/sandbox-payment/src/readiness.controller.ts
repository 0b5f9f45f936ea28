import { Controller, Get, ServiceUnavailableException } from '@nestjs/common';
import { Readiness } from '@floodgate/platform';
import { SandboxDatabase } from './database/sandbox-database.js';

/** Health checks on the public port. They are needed when the provider runs without the platform. */
@Controller()
export class ReadinessController {
  constructor(
    private readonly database: SandboxDatabase,
    readiness: Readiness,
  ) {
    readiness.register('book', () => database.readable());
  }

  @Get('livez')
  live(): object {
    return {};
  }

  @Get('readyz')
  ready(): object {
    const dependencies = { book: this.database.readable() };
    if (!dependencies.book) throw new ServiceUnavailableException({ dependencies });
    return { dependencies };
  }
}
