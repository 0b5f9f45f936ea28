import type { OperationName } from '@floodgate/contracts/api';
import type { Operation } from '../openapi/openapi-document.js';

/** Each class has its own limit of requests in flight, so that a flood of one does not block the others. */
export type RequestClass = 'reservations' | 'payments' | 'reads' | 'logins' | 'streams' | 'staff' | 'probes';

/** The limits of a route, determined once when it is registered. */
export interface LimitedRoute {
  kind: RequestClass;
  /** Whether rate limits per address and account apply. */
  counted: boolean;
  /**
   * Whether an exceeded rate is only recorded at first, and refused after the check for a replay. True for
   * reservations.
   */
  defers: boolean;
}

const classes: Record<string, RequestClass> = {
  createReservation: 'reservations',
  placeShopOrder: 'reservations',
  confirmShopOrder: 'payments',
  releaseShopOrder: 'payments',
  refundShopOrder: 'payments',
  createEntryToken: 'reservations',
  createChallenge: 'reservations',
  putQueueEntry: 'reservations',
  leaveQueue: 'reservations',
  startPayment: 'payments',
  checkPayment: 'payments',
  usePaymentPage: 'payments',
  cancelOrder: 'payments',
  receivePaymentCallback: 'payments',
  getLogin: 'logins',
  requestLoginCode: 'logins',
  getLoginCodeStatus: 'logins',
  logInWithCode: 'logins',
  logInWithLink: 'logins',
  getStaffLoginStatus: 'logins',
  requestStaffLoginCode: 'logins',
  logInStaffWithCode: 'logins',
  logInStaffWithLink: 'logins',
  logOutStaff: 'logins',
  streamReservation: 'streams',
  streamProbe: 'streams',
  getLiveness: 'probes',
  getReadiness: 'probes',
} satisfies Partial<Record<OperationName, RequestClass>>;

const uncounted = new Set<RequestClass>(['probes', 'logins']);

/**
 * Rate limits do not apply to staff, who must be able to undo them, to payment callbacks and sales partners, which share
 * an address, nor to probes, because a refused probe would restart the gateway. Logins have limits of their own, which a neighbour
 * behind the same address cannot use up. A shop's server isn't limited either, but the customers for whom it places orders are.
 */
export function limitedRoute({ id, path }: Pick<Operation, 'id' | 'path'>): LimitedRoute {
  const isPartner = path.startsWith('/v1/partners/');
  const isAdmin = path.startsWith('/v1/admin/');
  const kind = classes[id] ?? (isAdmin ? 'staff' : isPartner ? 'payments' : 'reads');
  return {
    kind,
    counted: !uncounted.has(kind) && id !== 'receivePaymentCallback' && !isPartner && !isAdmin,
    defers: id === 'createReservation',
  };
}
