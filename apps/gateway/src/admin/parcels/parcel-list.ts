import { idSchema, parcelsMax, type Actor, type Refusal } from '@floodgate/contracts';
import { isRefusal, type Services } from '../../services.js';
import type { QueryOf, Schemas } from '@floodgate/contracts/api';
import type { Column, Read } from '@floodgate/contracts/tables';
import type { Chunk, Stored, UploadedList } from '../uploads/upload.js';

export interface ParcelInput {
  orderId: string;
  /** The number of the parcel in its order. */
  parcel?: number | undefined;
  carrier?: string | undefined;
  trackingNumber?: string | undefined;
}

/** The most characters of a carrier's name and of a tracking number. */
const parcelTextMax = 100;
/** A cell has room for the 20 parcels of an order. */
const cellMax = 20 * (parcelTextMax + 2);

type ParcelOptions = QueryOf<'moveParcels'>;
export type ParcelRow = NonNullable<Schemas['ParcelsMoved']['rows']>[number];

/** The most rows whose results are returned. */
const rowsMax = 5_000;
/** The most orders that warnings name. */
const warningsMax = 100;
/** The last orders of a file that are remembered. Rows of one order are usually beside each other. */
const rememberedMax = 100_000;

/** The parcels of a list or a courier's file, which all make the same step. */
export class ParcelList implements UploadedList<ParcelInput> {
  /** Names as couriers and spreadsheets write them. */
  readonly columns: readonly [Column, ...Column[]];
  readonly chunkMax = parcelsMax;
  /** One chunk at a time, because a file may have an order twice. */
  readonly inFlightMax = 1;

  /** The results of the first rows, if they are wanted. */
  readonly rows: ParcelRow[] = [];
  private readonly warned = new Map<string, string>();
  private unnamedWarnings = 0;
  /** Several rows of an order are its parcels. */
  private readonly named = new Set<string>();

  constructor(
    private readonly services: Services,
    private readonly actor: Actor,
    private readonly options: ParcelOptions,
  ) {
    this.columns = [
      {
        name: 'order',
        aliases: [
          ...['orderid', 'ordernumber', 'orderno', 'orderno.', 'order#', 'reference', 'referencenumber', 'reference1'],
          ...['customerreference', 'customerref', 'shipmentreference', 'bestellnummer', 'referenz', 'sendungsreferenz'],
          ...['订单', '订单号', '订单编号', '客户订单号'],
        ],
        title: options.column,
      },
      {
        name: 'tracking number',
        aliases: [
          ...['trackingnumber', 'tracking', 'trackingno', 'trackingno.', 'trackingcode', 'trackingid', 'tracking#'],
          ...['shipmentnumber', 'shipmentid', 'parcelnumber', 'consignmentnumber', 'waybill', 'waybillnumber', 'awb'],
          ...['sendungsnummer', 'paketnummer', '运单号', '运单编号', '快递单号', '物流单号'],
        ],
        optional: true,
      },
      {
        name: 'carrier',
        aliases: ['courier', 'shippingcompany', 'shippingcarrier', 'versanddienstleister', '快递公司', '物流公司'],
        optional: true,
      },
    ];
  }

  /** The orders that have made the step, but need a look. */
  get warnings(): string[] {
    const named = [...this.warned].map(([orderId, warning]) => `The order ${orderId} ${warning}.`);
    return this.unnamedWarnings > 0 ? [...named, `Further rows with such a warning: ${this.unnamedWarnings}.`] : named;
  }

  read([orderId = '', cell = '', carrier = '']: readonly string[]): Read<ParcelInput> {
    // A cell can list several tracking numbers, also one on each line.
    const trackingNumber = cell.replaceAll(/[\r\n]+/g, ', ');
    if (!idSchema.safeParse(orderId).success) return { fault: `is no number of an order` };
    for (const [name, text] of Object.entries({ 'tracking number': trackingNumber, carrier }))
      if (
        text.length > cellMax ||
        text.split(/[,;] ?/).some(({ length }) => length > parcelTextMax) ||
        /\p{Cc}/u.test(text)
      )
        return { fault: `the ${name} must have at most ${parcelTextMax} printable characters` };
    return {
      value: { orderId, trackingNumber: trackingNumber || undefined, carrier: carrier || this.options.carrier },
    };
  }

  async store({ items, lines }: Pick<Chunk<ParcelInput>, 'items' | 'lines'>): Promise<Required<Stored> | Refusal> {
    const { step, preview = false, further = false, needsAddress = false } = this.options;
    const parcels = items.map(({ orderId: rid, ...parcel }) => ({
      rid,
      ...parcel,
      isFurther: this.isNamed(rid) || further,
    }));
    const moved = await this.services.ask('move-parcels', {
      actor: this.actor,
      step,
      isPreview: preview,
      ...(needsAddress && { needsAddress }),
      parcels,
    });
    if (isRefusal(moved)) return moved;
    const rows = moved.value.results.map((one, at): ParcelRow => ({
      line: lines[at]!,
      orderId: items[at]!.orderId,
      trackingNumber: items[at]!.trackingNumber ?? null,
      ...one,
    }));
    if (this.options.rows) this.rows.push(...rows.slice(0, rowsMax - this.rows.length));
    for (const { orderId, warning } of rows) {
      if (warning === undefined) continue;
      if (this.warned.size < warningsMax) this.warned.set(orderId, warning);
      else this.unnamedWarnings++;
    }
    const countOf = (result: ParcelRow['result']): number => rows.filter((row) => row.result === result).length;
    return {
      added: countOf('moved'),
      duplicates: countOf('unchanged'),
      errors: rows.flatMap(({ line, orderId, message }) =>
        message === undefined ? [] : [{ line, message: `the order ${orderId} ${message}` }],
      ),
    };
  }

  /** Whether an earlier row has named the order. */
  private isNamed(orderId: string): boolean {
    if (this.named.has(orderId)) return true;
    this.named.add(orderId);
    if (this.named.size > rememberedMax) this.named.delete(this.named.values().next().value!);
    return false;
  }
}
