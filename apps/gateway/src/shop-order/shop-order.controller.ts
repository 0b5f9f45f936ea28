import { Controller } from '@nestjs/common';
import { merchantOf } from '@floodgate/contracts';
import { Operation, type Call, type OperationResult } from '../openapi/operation.decorator.js';
import { OrderDocuments } from '../status/order-documents.js';
import { PlaceShopOrder } from './place-shop-order.js';
import { ShopOrderReader } from './shop-order-reader.js';

@Controller()
export class ShopOrderController {
  constructor(
    private readonly placeOrder: PlaceShopOrder,
    private readonly reader: ShopOrderReader,
    private readonly documents: OrderDocuments,
  ) {}

  /** Receives only the unusual requests that the rush listener passes on, such as those with an escaped order number. */
  @Operation('placeShopOrder')
  placeShopOrder(call: Call<'placeShopOrder'>): Promise<OperationResult> {
    return this.placeOrder.place(call);
  }

  @Operation('getShopOrder')
  async getShopOrder({ actor, path }: Call<'getShopOrder'>): Promise<OperationResult> {
    const found = await this.reader.read({ merchantId: merchantOf(actor), orderNumber: path.orderNumber });
    return found.ok ? this.documents.read(actor, found.value.id) : found;
  }
}
