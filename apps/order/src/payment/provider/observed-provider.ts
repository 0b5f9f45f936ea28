import {
  PaymentProvider,
  ProviderBusyError,
  type PaymentOrder,
  type WalletProvider,
} from '@floodgate/payment-providers';
import { histogram, tracedForOrders } from '@floodgate/platform';

const callSeconds = histogram(
  'floodgate_provider_call_seconds',
  "Duration of an operation at a payment provider, successful or not, including any wait for the provider's rate limit.",
  [0.025, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30],
  'provider',
  'operation',
);

/** The operation of each method that calls the provider. Statements are left out, because their reader sets the pace. */
const operations = {
  open: 'open',
  wayFor: 'open',
  wayWithoutRecords: 'open',
  read: 'read',
  money: 'read',
  close: 'close',
  refund: 'refund',
  dispute: 'dispute',
  disputes: 'list-disputes',
  ping: 'ping',
  tryCheckout: 'trial-checkout',
  check: 'check',
} as const satisfies Partial<Record<keyof WalletProvider, string>>;

type Call = (...args: unknown[]) => Promise<unknown>;

/**
 * Times and traces the calls of any adapter. The result is a proxy, so it keeps the adapter's class, and what the adapter calls on itself
 * isn't counted twice.
 */
export function observed(provider: PaymentProvider): PaymentProvider {
  const calls = new Map<string | symbol, Call>();
  for (const [method, operation] of Object.entries(operations)) {
    const call = Reflect.get(provider, method) as Call | undefined;
    // The port's defaults call no provider.
    if (call && call !== Reflect.get(PaymentProvider.prototype, method))
      calls.set(method, observedCall(provider.name, operation, call.bind(provider)));
  }
  return new Proxy(provider, { get: (target, key): unknown => calls.get(key) ?? Reflect.get(target, key) });
}

function observedCall(provider: string, operation: string, call: Call): Call {
  const labels = { provider, operation };
  const name = `${provider} ${operation}`;
  const start = {
    kind: 'client',
    attributes: { 'floodgate.provider': provider, 'floodgate.operation': operation },
  } as const;
  // Start at 0: rate() misses a first sample of 1.
  callSeconds.zero(labels);
  return async (...args) => {
    const stop = callSeconds.startTimer(labels);
    try {
      const result = await tracedForOrders(
        () => orderIdsIn(args[0]),
        name,
        () => call(...args),
        start,
      );
      stop();
      return result;
    } catch (error) {
      // Calls that were never made would make a slow provider look fast.
      if (!(error instanceof ProviderBusyError)) stop();
      throw error;
    }
  };
}

/** A call that takes only a payment ID belongs to the span of its caller, which knows the order. */
function orderIdsIn(argument: unknown): string[] {
  const orderId = (argument as Partial<PaymentOrder> | undefined)?.orderId;
  return orderId === undefined ? [] : [orderId];
}
