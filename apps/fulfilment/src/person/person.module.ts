import { Module } from '@nestjs/common';
import { RecipientModule } from '../recipient/recipient.module.js';
import { PersonController } from './person.controller.js';

/** Export and erasure of a person's data. */
@Module({
  imports: [RecipientModule],
  controllers: [PersonController],
})
export class PersonModule {}
