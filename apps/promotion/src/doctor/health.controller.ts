import type { DatabaseReading } from '@floodgate/contracts';
import { Answers, DatabaseHealth, SharedReading } from '@floodgate/platform';
import { Controller } from '@nestjs/common';

/** Reports this instance's measurements for the gateway's health verdict. */
@Controller()
export class HealthController {
  private readonly reading = new SharedReading<DatabaseReading>();

  constructor(private readonly health: DatabaseHealth) {}

  @Answers('read-promotion-health')
  read(): Promise<DatabaseReading> {
    return this.reading.get(() => this.health.read({ login: ['staff_login', 'staff_member'] }));
  }
}
