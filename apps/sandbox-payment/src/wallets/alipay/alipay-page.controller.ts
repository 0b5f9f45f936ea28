import {
  BadRequestException,
  ConflictException,
  Controller,
  Get,
  Post,
  Query,
  Redirect,
  Res,
  UseFilters,
} from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import iconv from 'iconv-lite';
import { CheckoutUrls } from '../../checkout/checkout-urls.js';
import { ProblemPageFilter } from '../../checkout/problem-page.filter.js';
import { AlipayAccount } from './alipay-account.js';
import { AlipayTrades, type PageRequest } from './alipay-trades.js';

type Form = Record<string, string>;

/** The gateway reports a refused link only to the browser, in GBK and with status 200. */
const missingProductPage =
  '<!doctype html><title>支付宝</title><p>错误代码 insufficient-isv-permissions 错误原因: ISV权限不足</p>';

/** The pages of the fake Alipay. The buyer's browser comes with an address that the shop has signed. */
@Controller()
@UseFilters(ProblemPageFilter)
export class AlipayPageController {
  constructor(
    private readonly account: AlipayAccount,
    private readonly trades: AlipayTrades,
    private readonly urls: CheckoutUrls,
  ) {}

  /** Makes no trade. The address in the response stands for the QR code that Alipay shows. */
  @Get('alipay/gateway.do')
  open(@Query() form: Form, @Res() reply: FastifyReply): void {
    const request = this.requestOf(form);
    if (!this.account.products.some((product) => form['method'] === `alipay.trade.${product}.pay`))
      return void reply.type('text/html;charset=GBK').send(iconv.encode(missingProductPage, 'gbk'));
    const refusal = this.trades.refusalOf(request);
    if (refusal !== null) throw new BadRequestException(refusal);
    const url = this.urls.at(`/checkout/alipay/${request.out_trade_no}?${new URLSearchParams(form).toString()}`);
    void reply.redirect(url, 302);
  }

  /** The buyer scans the code. A browser follows the redirect to here, like that of a buyer who is logged in. */
  @Get('checkout/alipay/:tradeNo')
  @Redirect()
  async scan(@Query() form: Form): Promise<{ url: string }> {
    const url = await this.trades.make(this.requestOf(form));
    if (url === null) throw new ConflictException('this trade can no longer be paid');
    return { url };
  }

  /** Programs that play a buyer scan and decide in one request. */
  @Post('checkout/alipay/:tradeNo')
  @Redirect('', 307)
  scanAndDecide(@Query() form: Form): Promise<{ url: string }> {
    return this.scan(form);
  }

  private requestOf(form: Form): PageRequest {
    const refusal = this.account.refusalOf(form);
    if (refusal !== null) throw new BadRequestException(refusal);
    const content = JSON.parse(form['biz_content'] ?? '{}') as PageRequest;
    return { ...content, notify_url: form['notify_url'] ?? '', return_url: form['return_url'] };
  }
}
