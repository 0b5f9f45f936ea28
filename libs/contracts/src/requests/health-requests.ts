import { z } from 'zod';
import type { QueueName } from '../topology.js';
import { toFulfilment, toNotification, toOrder, toPromotion, toSeckill } from './row.js';

// A reading is what one instance has measured, and only the gateway draws conclusions from it. Null means that it could not be measured.

export interface Backlog {
  count: number;
  /** How long the oldest item has waited. */
  ageSeconds: number;
}

/** How the last minute's attempts at one step have ended. */
export interface TallyReading {
  /** If there are failures, only the successes between the first and the last of them. */
  served: number;
  /** Null if there were none, or if the successes since then show that they are over. */
  failures: {
    count: number;
    /** Hashes of the first few buyers, so that one who reaches several instances still counts once. */
    buyers: number[];
    /** The age of the first failure, and of the last. */
    seconds: number;
    secondsAgo: number;
    /** The commonest one. */
    error: string;
    /** Empty if the sales are unknown, or too many to list. */
    saleIds: string[];
  } | null;
}

/** What buyers do, and whether staff can log in by email. */
export type HealthStep = 'join' | 'order' | 'pay' | 'email' | 'login';

export type BrokerFault = 'broker-down' | 'broker-memory-alarm' | 'broker-disk-alarm';
export type RedisFault = 'redis-down' | 'redis-full' | 'redis-read-only';

export interface ConsumerReading {
  queue: QueueName;
  /** Messages that no instance has taken yet. */
  ready: number;
  /** Messages that this instance has taken but not finished. */
  unsettled: number;
  ageSeconds: number;
  /** How long this instance has had messages to process without finishing one. */
  stuckSeconds: number;
  /** When a message last failed for at least the third time. Null if that was over two minutes ago. */
  failedSecondsAgo: number | null;
}

export interface InstanceReading {
  brokerFault: BrokerFault | null;
  messagesPerSecond: number | null;
  /** Only the queues that have a backlog or failures. */
  consumers: ConsumerReading[];
}

export interface PostgresReading {
  transactionsPerSecond: number | null;
  /** The sessions of the whole database that are waiting for a lock. */
  lockWaits: Backlog;
  /** The service's tables that are locked against writes, as `schema.table`. */
  lockedTables: string[];
  /** The sessions that hold or await those locks. */
  lockingPids: number[];
}

/** The reading of a service that has a schema in Postgres. */
export interface DatabaseReading extends InstanceReading {
  postgres: PostgresReading | null;
  outbox: Backlog | null;
  /** The steps whose tables didn't take a trial write, with the error. */
  failedWrites: Partial<Record<HealthStep, string>>;
  /** Whether Postgres has just refused a connection because it has too many. */
  isOutOfConnections: boolean;
}

export interface SeckillReading extends InstanceReading {
  /** In a cluster, the worst fault of any master. `isPartial`: other masters are fine. */
  redis: { fault: RedisFault | null; isPartial: boolean; commandsPerSecond: number | null };
  /** Why a master didn't take a trial write. */
  failedWrite: string | null;
  /** Batches of reservations that RabbitMQ has yet to confirm. */
  relay: Backlog;
}

export interface ProviderReading {
  name: string;
  /** How long our own probe has considered it down. Null if it isn't. */
  downSeconds: number | null;
  /** Whether it has responded recently. */
  isResponding: boolean;
  /** The checkouts that this instance is waiting for. */
  checkouts: Backlog;
  /** In `polls` and `returns`, a failure is a payment that the poller or the buyer's return found captured, and a success is a webhook. */
  outcomes: Record<'checkouts' | 'polls' | 'returns', TallyReading>;
}

export interface OrderReading extends DatabaseReading {
  ordersPerSecond: number | null;
  checkoutsPerSecond: number | null;
  /** Winners without an order, by sale. */
  winners: (Backlog & { saleId: string })[] | null;
  /** Buyer queues that have work but aren't making progress. */
  stalledQueues: { saleId: string; seconds: number }[];
  deadLetters: (Backlog & { queue: string; saleIds: string[] })[] | null;
  providers: ProviderReading[];
}

export interface NotificationReading extends DatabaseReading {
  emailsPerSecond: number | null;
  /** This instance's attempts to send order emails. */
  attempts: TallyReading;
  email: {
    /** Order emails, except those that are waiting for their buyer's address or mailbox. */
    backlog: Backlog;
    /** How long an email has waited for its first attempt while this instance has sent nothing. */
    stuckSeconds: number;
    /** How long the server has answered every transactional email with a temporary error. */
    deferredSeconds: number;
    /** The commonest error of the waiting emails. */
    error: string | null;
    outages: { stream: string; seconds: number }[];
  } | null;
  /** The setting `RUNBOOK_LINK`. */
  runbookLink: string | null;
}

/** For the gateway's health verdict. Every instance responds, even while the servers that it needs are down. */
export const healthRequests = {
  'read-promotion-health': toPromotion({}).response<DatabaseReading>(),
  'read-seckill-health': toSeckill({}).response<SeckillReading>(),
  /** `isSelling`: a sale is open or about to open, so it is worth asking the payment providers. */
  'read-order-health': toOrder({ isSelling: z.boolean() }).response<OrderReading>(),
  'read-fulfilment-health': toFulfilment({}).response<DatabaseReading>(),
  'read-notification-health': toNotification({}).response<NotificationReading>(),
};
