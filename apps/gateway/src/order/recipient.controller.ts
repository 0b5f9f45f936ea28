import { Controller } from '@nestjs/common';
import {
  accept,
  because,
  fieldError,
  hasRight,
  isTaxedByCountry,
  refuse,
  saleOfReservation,
  servedCountries,
  serviceActor,
  withCorrectedCountry,
  type Actor,
  type Outcome,
  type Recipient,
  type RecipientKind,
  type RecipientView,
  type Refusal,
  type ReservationState,
  type SaleDocument,
  type FieldError,
} from '@floodgate/contracts';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { isRefusal, Services } from '../services.js';
import { ReservationReader } from '../status/reservation-reader.js';

interface FoundOrder {
  state: ReservationState;
  items: readonly { itemId: string }[];
}

interface DeliveryTerms extends Pick<SaleDocument, 'recipient' | 'shipping'> {
  latePayment?: SaleDocument['latePayment'] | undefined;
  items: readonly Pick<SaleDocument['items'][number], 'itemId' | 'kind'>[];
}

/** What decides whether an order can get a recipient. `countries`: those to which it can go; null: all. */
interface RecipientRules {
  state: ReservationState;
  asked: RecipientKind;
  countries: readonly string[] | null;
  isReplaceable: boolean;
  isTaxedByCountry: boolean;
}

const hidden = { recipient: null, isHidden: true, mayChange: false };

/** Who gets an order, and where. The buyer or the shop's server says it, before or after the payment. */
@Controller()
export class RecipientController {
  constructor(
    private readonly services: Services,
    private readonly reader: ReservationReader,
    private readonly catalogue: SaleCatalogue,
    private readonly clock: PlatformClock,
  ) {}

  @Operation('getRecipient')
  async getRecipient({ path, actor }: Call<'getRecipient'>): Promise<OperationResult<RecipientView>> {
    const order = await this.find(path.id, actor);
    if (!order.ok) return order;
    const stored = await this.services.request('get-recipient', { rid: path.id });
    if (isRefusal(stored)) return stored;
    const { state, asked } = order.value;
    const linkMs = stored.savedThroughLinkAtMs;
    const view = { orderId: path.id, asked, ...(linkMs && { savedThroughLinkAt: new Date(linkMs).toISOString() }) };
    if (actor.isOrderLink && stored.recipient) return accept({ ...view, ...hidden });
    const mayChange = state !== 'RELEASED' && !stored.isPacked;
    return accept({ ...view, mayChange, recipient: stored.recipient });
  }

  @Operation('setRecipient')
  async setRecipient({ path, body, actor }: Call<'setRecipient'>): Promise<OperationResult<RecipientView>> {
    const order = await this.find(path.id, actor);
    if (!order.ok) return order;
    const { state, asked, countries, isReplaceable } = order.value;
    if (state === 'RELEASED') return refuse('INVALID_TRANSITION', 'released-order-has-no-recipient', { state });
    const recipient = withCorrectedCountry(body);
    const missing = missingFields(recipient, asked);
    const errors = missing.length > 0 ? missing : unservedCountry(recipient, countries);
    if (errors.length > 0)
      return refuse(
        'INVALID_REQUEST',
        because('field-invalid', { path: errors[0]!.path, problem: errors[0]!.message }),
        { errors },
      );
    const change = {
      rid: path.id,
      recipient,
      isReplaceable,
      ...(order.value.isTaxedByCountry && { isTaxedByCountry: true }),
      ...(hasRight(actor, 'sell') && !actor.key && { staff: actor }),
    };
    const stored = actor.isOrderLink
      ? await this.services.request('add-recipient', change)
      : await this.services.request('set-recipient', change);
    return stored.ok ? accept({ orderId: path.id, asked, mayChange: !actor.isOrderLink, recipient }) : stored;
  }

  /** The order, if it is the caller's own, or one of the caller's sales. */
  private async find(rid: string, actor: Actor): Promise<Outcome<RecipientRules>> {
    const saleId = saleOfReservation(rid);
    if (saleId === null) return notFound();
    const order = await this.read(rid, saleId, actor);
    if (isRefusal(order)) return order.code === 'NOT_FOUND' ? this.missing(saleId, order) : order;
    const sale = await this.deliveryTerms(saleId);
    if (isRefusal(sale)) return sale;
    const ordered = sale.shipping
      ? sale.items.filter((item) => order.items.some(({ itemId }) => itemId === item.itemId))
      : [];
    return accept({
      state: order.state,
      asked: sale.recipient ?? 'none',
      countries: servedCountries(sale.shipping, ordered),
      isReplaceable: sale.latePayment === 'reacquire',
      isTaxedByCountry: isTaxedByCountry(sale.shipping, ordered),
    });
  }

  /** The catalogue forgets a sale some days after its end, but its goods may be shipped much later. */
  private async deliveryTerms(saleId: string): Promise<DeliveryTerms | Refusal> {
    const known = this.catalogue.get(saleId);
    if (known) return known;
    const nowMs = this.clock.nowOrLocalMs();
    const found = await this.services.request('get-sale', { actor: serviceActor('gateway'), saleId, nowMs });
    if (!found.ok) return found;
    const { recipient, shipping, latePayment, items } = found.value;
    return {
      recipient,
      shipping: shipping ?? undefined,
      latePayment,
      items: items.map(({ id, kind }) => ({ itemId: id, kind })),
    };
  }

  /** Says so if the order is missing because the records of its sale were deleted. */
  private async missing(saleId: string, refusal: Refusal): Promise<Refusal> {
    const found = await this.services.request('find-sold-sales', { saleIds: [saleId] });
    const isPurged = !isRefusal(found) && found.purged.length > 0;
    return isPurged ? refuse('NOT_FOUND', 'records-deleted') : refusal;
  }

  private async read(rid: string, saleId: string, actor: Actor): Promise<FoundOrder | Refusal> {
    const isMerchant = hasRight(actor, 'sell');
    if (hasRight(actor, 'buy')) {
      const own = actor.isOrderLink
        ? await this.services.request('get-linked-order', { rid, accountId: actor.accountId })
        : await this.reader.read(rid, actor.accountId);
      if (own.ok) return own.value;
      if (own.code !== 'NOT_FOUND' || !isMerchant) return own;
    }
    const found = await this.services.request('list-sale-orders', {
      actor,
      saleId,
      id: rid,
      limit: 1,
      cursor: null,
    });
    if (isRefusal(found)) return found.code === 'NOT_FOUND' ? notFound() : found;
    return found.value.items[0] ?? notFound();
  }
}

/** What the sale needs, and the recipient lacks. */
function missingFields({ mail, phone, lines, city, country }: Recipient, requested: RecipientKind): FieldError[] {
  if (requested === 'contact') return (mail ?? phone) ? [] : [fieldError('/mail', 'contact-needed')];
  if (requested === 'none') return [];
  return Object.entries({ lines, city, country })
    .filter(([, value]) => value === undefined)
    .map(([field]) => fieldError(`/${field}`, 'address-needed'));
}

function unservedCountry({ country, lines }: Recipient, served: readonly string[] | null): FieldError[] {
  if (served === null || (country ? served.includes(country) : !lines)) return [];
  const why = country ? because('country-not-served', { country, served }) : because('country-needed', { served });
  return [fieldError('/country', why)];
}

const notFound = (): Refusal => refuse('NOT_FOUND', 'order-not-found');
