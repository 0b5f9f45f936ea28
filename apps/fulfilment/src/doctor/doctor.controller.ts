import type { Answer } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';

/** Shows `floodgate doctor` that this service runs and reaches its database. */
@Controller()
export class DoctorController {
  constructor(private readonly database: Database) {}

  @Answers('examine-fulfilment')
  async examine(): Promise<Answer<'examine-fulfilment'>> {
    await this.database.query('SELECT 1');
    return { findings: [] };
  }
}
