import { RecipientController } from './recipient.controller.js';
import { RecipientFinder } from './recipient.finder.js';
import { RecipientKeeper } from './recipient.keeper.js';
import { RecipientStore } from './recipient.store.js';
import { RehashRecipientsJob } from './rehash-recipients.job.js';
import { RequestAddressesJob } from './request-addresses.job.js';

/** Who gets the orders, and where. */
export const recipientParts = {
  controllers: [RecipientController],
  providers: [RecipientFinder, RecipientKeeper, RecipientStore, RehashRecipientsJob, RequestAddressesJob],
};
