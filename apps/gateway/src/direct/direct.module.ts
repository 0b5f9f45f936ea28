import { Module } from '@nestjs/common';
import { AdmissionModule } from '../admission/admission.module.js';
import { HttpModule } from '../http/http.module.js';
import { LimitsModule } from '../limits/limits.module.js';
import { SwitchesModule } from '../switches/switches.module.js';
import { ResponseWriter } from './response-writer.js';
import { DirectEndpoints } from './direct-endpoints.js';
import { EntryTokenRoute } from './entry-token-route.js';

/** Serves the most frequent requests without Fastify. */
@Module({
  imports: [AdmissionModule, HttpModule, LimitsModule, SwitchesModule],
  providers: [ResponseWriter, DirectEndpoints, EntryTokenRoute],
  exports: [ResponseWriter, DirectEndpoints, EntryTokenRoute],
})
export class DirectModule {}
