import type { z } from 'zod';
import { activityRequests } from './activity-requests.js';
import { apiKeyRequests } from './api-key-requests.js';
import { staffRequests } from './staff-requests.js';
import { buyerMessageRequests } from './buyer-message-requests.js';
import { buyerWithdrawalRequests } from './buyer-withdrawal-requests.js';
import { channelRequests } from './channel-requests.js';
import { codeRequests } from './code-requests.js';
import { deadlineRequests } from './deadline-requests.js';
import { doctorRequests } from './doctor-requests.js';
import { forwardedRequests, type ForwardedRequests } from './forwarded-requests.js';
import { healthRequests } from './health-requests.js';
import { laneRequests } from './lane-requests.js';
import { loginRequests } from './login-requests.js';
import { mailCheckRequests } from './mail-check-requests.js';
import { operatorRequests } from './operator-requests.js';
import { resultRequests } from './result-requests.js';
import { orderExportRequests } from './order-export-requests.js';
import { parcelRequests } from './parcel-requests.js';
import { partnerRequests } from './partner-requests.js';
import { personRequests } from './person-requests.js';
import { pictureRequests } from './picture-requests.js';
import { platformRequests } from './platform-requests.js';
import { purchaseRequests } from './purchase-requests.js';
import { earlierLineRequests } from './earlier-line-requests.js';
import { queueRequests } from './queue-requests.js';
import { raffleRequests } from './raffle-requests.js';
import { recipientRequests } from './recipient-requests.js';
import { rehearsalRequests } from './rehearsal-requests.js';
import { reminderRequests } from './reminder-requests.js';
import { reserveRequests } from './reserve-requests.js';
import { saleRequests } from './sale-requests.js';
import { shopOrderRequests } from './shop-order-requests.js';
import { soldOrderRequests } from './sold-order-requests.js';
import type { RequestQueueName } from '../topology.js';

/** Written out, because the compiler refuses to write the inferred type of so large a table into a declaration file. */
type Groups = typeof saleRequests &
  typeof pictureRequests &
  typeof activityRequests &
  typeof rehearsalRequests &
  typeof laneRequests &
  typeof loginRequests &
  typeof reserveRequests &
  typeof purchaseRequests &
  typeof queueRequests &
  typeof earlierLineRequests &
  typeof raffleRequests &
  typeof buyerWithdrawalRequests &
  typeof recipientRequests &
  typeof codeRequests &
  typeof partnerRequests &
  typeof operatorRequests &
  typeof resultRequests &
  typeof shopOrderRequests &
  typeof soldOrderRequests &
  typeof parcelRequests &
  typeof orderExportRequests &
  typeof apiKeyRequests &
  typeof staffRequests &
  typeof platformRequests &
  typeof personRequests &
  typeof channelRequests &
  typeof buyerMessageRequests &
  typeof deadlineRequests &
  typeof reminderRequests &
  typeof mailCheckRequests &
  typeof doctorRequests &
  typeof healthRequests &
  ForwardedRequests;
type Requests = { readonly [N in keyof Groups]: Groups[N] };

/**
 * Every request between services, in the order in which a sale needs them. A row has the queue of the service that answers (`to`),
 * and the types of the request (`request`) and of the response. Times are epoch milliseconds.
 */
export const requests: Requests = {
  /** promotion: an operator makes a sale and its audience. */
  ...saleRequests,
  /** promotion: a merchant uploads pictures, and the gateways read them. */
  ...pictureRequests,
  /** promotion: a merchant makes several sales at once. */
  ...activityRequests,
  /** promotion and seckill: an operator rehearses a sale. */
  ...rehearsalRequests,
  /** order and seckill: the lanes of the sale are loaded into Redis, and compared with Postgres. */
  ...laneRequests,
  /** notification: buyers log in by mail. */
  ...loginRequests,
  /** seckill: buyers reserve. */
  ...reserveRequests,
  /** order: buyers follow, pay and cancel their orders. */
  ...purchaseRequests,
  /** order: buyers enter raffles. */
  ...queueRequests,
  ...earlierLineRequests,
  ...raffleRequests,
  /** order: buyers withdraw from their purchases. */
  ...buyerWithdrawalRequests,
  /** fulfilment: buyers say who gets their orders. */
  ...recipientRequests,
  /** order and seckill: paid orders get their redemption codes. */
  ...codeRequests,
  /** order: sales partners sell vouchers. */
  ...partnerRequests,
  /** order: operators change stock, read reports and help stuck orders. */
  ...operatorRequests,
  ...resultRequests,
  /** order and fulfilment: staff find paid orders. */
  ...shopOrderRequests,
  ...soldOrderRequests,
  /** order and fulfilment: merchants ship the orders. */
  ...parcelRequests,
  /** fulfilment: staff get files with paid orders. */
  ...orderExportRequests,
  /** promotion: the keys with which the merchants' own systems call the API. */
  ...apiKeyRequests,
  ...staffRequests,
  /** promotion: block list, audit log and switches. */
  ...platformRequests,
  /** all: the data of one person. */
  ...personRequests,
  /** notification: the team's channels for alerts. */
  ...channelRequests,
  /** notification: how buyers get the messages about their orders. */
  ...buyerMessageRequests,
  ...deadlineRequests,
  ...reminderRequests,
  ...mailCheckRequests,
  /** all: an operator checks the installation. */
  ...doctorRequests,
  /** all: a gateway checks whether buyers are being served. */
  ...healthRequests,
  /** all: the operations of the API that the gateway passes on unchanged. */
  ...forwardedRequests,
} satisfies Record<string, { to: RequestQueueName; request: z.ZodType; response: z.ZodType }>;

export type RequestName = keyof typeof requests;
export type RequestOf<N extends RequestName> = z.infer<(typeof requests)[N]['request']>;
export type ResponseOf<N extends RequestName> = z.infer<(typeof requests)[N]['response']>;
