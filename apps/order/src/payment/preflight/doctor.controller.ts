import type { ResponseOf } from '@floodgate/contracts';
import type { ProviderConfig } from '@floodgate/payment-providers';
import { Answers, configToken } from '@floodgate/platform';
import { Controller, Inject } from '@nestjs/common';
import { PaymentProviders } from '../provider/payment-providers.js';
import { TestSettings } from './test-settings.js';

/** Tells `floodgate doctor` how payments are set up. */
@Controller()
export class DoctorController {
  constructor(
    @Inject(configToken) private readonly config: ProviderConfig,
    private readonly providers: PaymentProviders,
  ) {}

  @Answers('name-providers')
  names(): ResponseOf<'name-providers'> {
    const { findings } = new TestSettings(this.config);
    return { providers: this.providers.choices, findings, publicUrl: this.config.PUBLIC_URL };
  }
}
