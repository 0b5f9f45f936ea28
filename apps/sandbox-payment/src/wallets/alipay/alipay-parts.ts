import { AlipayAccountController } from './alipay-account.controller.js';
import { AlipayPageController } from './alipay-page.controller.js';
import { AlipayTradeStore } from './alipay-trade.store.js';
import { AlipayAccount } from './alipay-account.js';
import { AlipayController } from './alipay.controller.js';
import { AlipayMethods } from './alipay-methods.js';
import { AlipayWebhooks } from './alipay-webhooks.js';
import { AlipaySigner } from './alipay-signer.js';
import { AlipayTrades } from './alipay-trades.js';

/** The fake Alipay. */
export const alipayParts = {
  controllers: [AlipayController, AlipayPageController, AlipayAccountController],
  providers: [AlipayAccount, AlipayMethods, AlipayWebhooks, AlipaySigner, AlipayTrades, AlipayTradeStore],
};
