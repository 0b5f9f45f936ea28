import { OrderDocuments } from '../document/order-documents.js';
import { CompareOrdersJob } from './compare-orders.job.js';
import { FollowOrdersConsumer } from './follow-orders.consumer.js';
import { ListRepair } from './list.repair.js';
import { OrderList } from './order-list.js';
import { OrderSearch } from './order-search.js';
import { SaleFinder } from './sale-finder.js';
import { SoldOrderStore } from './sold-order.store.js';
import { SoldOrdersController } from './sold-orders.controller.js';
import { SoldSaleStore } from './sold-sale.store.js';

/** The list of all orders that were ever paid. */
export const soldOrderParts = {
  controllers: [FollowOrdersConsumer, SoldOrdersController],
  providers: [
    OrderDocuments,
    CompareOrdersJob,
    ListRepair,
    OrderList,
    OrderSearch,
    SaleFinder,
    SoldOrderStore,
    SoldSaleStore,
  ],
};
