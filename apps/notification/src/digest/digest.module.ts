import { Module } from '@nestjs/common';
import { TeamModule } from '../team/team.module.js';
import { DigestJob } from './digest.job.js';
import { DigestStore } from './digest.store.js';
import { FiguresClient } from './figures.client.js';

/** Sends the team the figures of running sales. */
@Module({
  imports: [TeamModule],
  providers: [DigestJob, DigestStore, FiguresClient],
})
export class DigestModule {}
