import { Body, Controller, HttpCode, Post, Query, Res } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import iconv from 'iconv-lite';
import { AlipayAccount } from './alipay-account.js';
import { AlipayMethods, type MethodResponse } from './alipay-methods.js';
import { AlipaySigner } from './alipay-signer.js';

type Form = Record<string, string>;
const outage: MethodResponse = {
  code: '20000',
  msg: 'Service Currently Unavailable',
  sub_code: 'aop.unknow-error',
  sub_msg: '系统繁忙',
};

/** The gateway of the fake Alipay: signed forms, and signed answers. */
@Controller('alipay/gateway.do')
export class AlipayController {
  constructor(
    private readonly account: AlipayAccount,
    private readonly methods: AlipayMethods,
    private readonly signer: AlipaySigner,
  ) {}

  /**
   * The gateway uses GBK unless the URL names another charset, and for its own outages in any case
   * (https://github.com/smartwalle/alipay/issues/258, https://github.com/smartwalle/alipay/pull/257).
   */
  @Post()
  @HttpCode(200)
  async call(@Query() query: Form, @Body() body: Form | undefined, @Res() reply: FastifyReply): Promise<void> {
    const form = { ...body, ...query };
    const isUtf8 = query['charset']?.toLowerCase() === 'utf-8';
    const response = await this.responseTo(form, isUtf8);
    const charset = isUtf8 && response !== outage ? 'utf-8' : 'GBK';
    const content =
      charset === 'GBK' ? iconv.encode(JSON.stringify(response), 'gbk') : Buffer.from(JSON.stringify(response));
    const serial = this.account.serialNumbers?.alipayCertSn;
    const signature = `${serial ? `,"alipay_cert_sn":"${serial}"` : ''},"sign":"${this.signer.signed(content)}"`;
    const head = `{"${(form['method'] ?? 'error').replaceAll('.', '_')}_response":`;
    // Alipay has a key for each app, so it cannot sign for an app that it does not know.
    const tail = `${response.sub_code === 'isv.invalid-app-id' ? '' : signature}}`;
    reply.type(`text/html;charset=${charset}`).send(Buffer.concat([Buffer.from(head), content, Buffer.from(tail)]));
  }

  private async responseTo(form: Form, isUtf8: boolean): Promise<MethodResponse> {
    const isMisread = !isUtf8 && /[^ -~]/.test(Object.values(form).join(''));
    const code = this.account.refusalOf(form) ?? (isMisread ? 'isv.invalid-signature' : null);
    if (code !== null) return { code: '40002', msg: 'Invalid Arguments', sub_code: code, sub_msg: '无效的参数' };
    const method = form['method'] ?? '';
    if (method.startsWith('alipay.data.bill.') && !this.account.hasBills)
      return {
        code: '40006',
        msg: 'Insufficient Permissions',
        sub_code: 'isv.insufficient-isv-permissions',
        sub_msg: 'ISV权限不足',
      };
    return this.methods.responseTo(method, JSON.parse(form['biz_content'] ?? '{}') as Form).catch(() => outage);
  }
}
