import type { ResponseOf, RequestOf } from '@floodgate/contracts';
import { Answers, Database, PersonalData } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { RecipientStore } from '../recipient/recipient.store.js';
import { personalColumns } from './personal-columns.js';

const personalData = new PersonalData('fulfilment', personalColumns);

/** Exports and erases what this service has about a person's orders. */
@Controller()
export class PersonController {
  constructor(
    private readonly database: Database,
    private readonly recipients: RecipientStore,
  ) {}

  @Answers('find-recipients')
  async find(person: RequestOf<'find-recipients'>): Promise<ResponseOf<'find-recipients'>> {
    const recipients = await this.recipients.withHolds(person.rids);
    return {
      ...(await personalData.read(this.database, person)),
      'fulfilment.recipient': [...recipients].map(([rid, { recipient, linkSavedAt }]) => ({
        rid,
        ...recipient,
        ...(linkSavedAt && { savedThroughLinkAt: linkSavedAt.toISOString() }),
      })),
    };
  }

  @Answers('erase-recipients')
  async erase(person: RequestOf<'erase-recipients'>): Promise<ResponseOf<'erase-recipients'>> {
    await personalData.awaitOutbox(this.database, person);
    return this.database.transaction((tx) => personalData.erase(tx, person));
  }
}
