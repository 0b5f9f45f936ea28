import type { ResponseOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { DoctorStore } from './doctor.store.js';

/** Shows `floodgate doctor` that this service runs and reaches its database. */
@Controller()
export class DoctorController {
  constructor(private readonly store: DoctorStore) {}

  @Answers('examine-fulfilment')
  async examine(): Promise<ResponseOf<'examine-fulfilment'>> {
    await this.store.ping();
    return { findings: [] };
  }
}
