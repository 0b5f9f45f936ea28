/** The tracking page of each carrier, by the names that merchants and couriers' files use. The first match counts. */
const trackingPages: readonly [names: RegExp, beforeNumber: string][] = [
  [/^dhl( paket)?$|^deutsche post/, 'https://www.dhl.de/de/privatkunden/pakete-empfangen/verfolgen.html?piececode='],
  [/^dhl\b/, 'https://www.dhl.com/en/express/tracking.html?AWB='],
  [/^dpd( de| deutschland| germany)?$/, 'https://tracking.dpd.de/status/de_DE/parcel/'],
  [/^gls( de| deutschland| germany)?$/, 'https://gls-group.com/DE/de/paketverfolgung?match='],
  [/^hermes( de| deutschland| germany)?$/, 'https://www.myhermes.de/empfangen/sendungsverfolgung/sendungsinformation#'],
  [/^ups\b/, 'https://www.ups.com/track?tracknum='],
  [/^fedex\b/, 'https://www.fedex.com/fedextrack/?trknbr='],
  [/^usps\b/, 'https://tools.usps.com/go/TrackConfirmAction?tLabels='],
  [/^royal ?mail\b/, 'https://www.royalmail.com/track-your-item#/tracking-results/'],
  [/^(la poste|colissimo)$/, 'https://www.laposte.fr/outils/suivre-vos-envois?code='],
  [/^(swiss|schweizerische) post$|^post ch$/, 'https://service.post.ch/ekp-web/ui/entry/search/'],
  [/^(austrian|österreichische) post$|^post at$/, 'https://www.post.at/s/sendungsdetails?snr='],
  // Chinese shops link to Kuaidi100, which tracks all of these.
  [/^顺丰|^sf( express)?$/, 'https://www.kuaidi100.com/chaxun?com=shunfeng&nu='],
  [/^中通(快递)?$|^zto\b/, 'https://www.kuaidi100.com/chaxun?com=zhongtong&nu='],
  [/^圆通|^yto\b/, 'https://www.kuaidi100.com/chaxun?com=yuantong&nu='],
  [/^申通|^sto\b/, 'https://www.kuaidi100.com/chaxun?com=shentong&nu='],
  [/^韵达|^yunda\b/, 'https://www.kuaidi100.com/chaxun?com=yunda&nu='],
];

/** Where the buyer follows a parcel. Null: the carrier is unknown. The merchant's texts never choose the host. */
export function trackingUrl(carrier: string | null, trackingNumber: string | null): string | null {
  const name = (carrier ?? '')
    .toLowerCase()
    .replaceAll(/[\s._-]+/g, ' ')
    .trim();
  const number = (trackingNumber ?? '').replaceAll(/\s/g, '');
  const page = trackingPages.find(([names]) => names.test(name))?.[1];
  return page && /^\w[\w.-]*$/.test(number) ? page + number : null;
}
