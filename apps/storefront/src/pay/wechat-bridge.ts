interface WechatBridge {
  invoke: (name: string, parameters: object, done: (response: { err_msg: string }) => void) => void;
}

/** Opens the payment in the browser inside WeChat: https://pay.weixin.qq.com/doc/v3/merchant/4012365342 */
export function payInWechat(parameters: object, done: (isPaid: boolean) => void): void {
  const call = (): void =>
    (globalThis as unknown as { WeixinJSBridge: WechatBridge }).WeixinJSBridge.invoke(
      'getBrandWCPayRequest',
      parameters,
      // Only the platform knows whether the money arrived, so the page goes on looking.
      ({ err_msg: message }) => done(message === 'get_brand_wcpay_request:ok'),
    );
  if ('WeixinJSBridge' in globalThis) call();
  else document.addEventListener('WeixinJSBridgeReady', call, { once: true });
}
