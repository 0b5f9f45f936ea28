import { Controller } from '@nestjs/common';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';
import { Switches } from './switches.js';

@Controller()
export class SwitchController {
  constructor(
    private readonly services: Services,
    private readonly switches: Switches,
  ) {}

  /** Answers after the change has taken effect in this gateway. */
  @Operation('setSwitch')
  async setSwitch({ actor, path, body }: Call<'setSwitch'>): Promise<OperationResult> {
    const set = await this.services.request('set-switch', { actor, name: path.name, value: body.value });
    if (set.ok) await this.switches.refresh();
    return set;
  }
}
