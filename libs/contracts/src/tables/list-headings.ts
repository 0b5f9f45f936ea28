// Headings as couriers and spreadsheets write them, in the form of `columnName`. The gateway and the console know the same ones.

export const parcelHeadings = {
  order: [
    ...['orderid', 'ordernumber', 'orderno', 'orderno.', 'order#', 'reference', 'referencenumber', 'reference1'],
    ...['customerreference', 'customerref', 'shipmentreference', 'bestellnummer', 'referenz', 'sendungsreferenz'],
    ...['订单', '订单号', '订单编号', '客户订单号'],
  ],
  tracking: [
    ...['trackingnumber', 'tracking', 'trackingno', 'trackingno.', 'trackingcode', 'trackingid', 'tracking#'],
    ...['shipmentnumber', 'shipmentid', 'parcelnumber', 'consignmentnumber', 'waybill', 'waybillnumber', 'awb'],
    ...['sendungsnummer', 'paketnummer', '运单号', '运单编号', '快递单号', '物流单号'],
  ],
  carrier: ['courier', 'shippingcompany', 'shippingcarrier', 'versanddienstleister', '快递公司', '物流公司'],
} as const;

export const codeHeadings = ['codes', 'vouchercode', '兑换码', '券码'] as const;

/** Other headings with these words may have tracking numbers, or PINs. */
export const trackingWords = /track|waybill|\bawb|consignment|sendungsn|paketn|[运運]单|快递单|物流单|面单/i;
export const pinWords = /(?<![a-z])pins?(?![a-z])|密码|卡密/i;

const voided = /^(?:(?:label )?void(?:ed)?|已?作废)$/i;
const cancelled = /\bvoid|cancel|storn|annul|deleted|取消|作废|撤销/i;
const status = /status|状态/i;
const yes = /^(?:y|yes|true|1|x|ja|是)$/i;

/** Whether a row of a courier's file is a label that was cancelled, so that its parcel never leaves. */
export const isVoided = (headings: readonly string[], cells: readonly string[]): boolean =>
  cells.some((cell, at) => {
    const heading = headings[at] ?? '';
    const text = cell.trim();
    return (
      voided.test(text) || (status.test(heading) && cancelled.test(text)) || (cancelled.test(heading) && yes.test(text))
    );
  });
