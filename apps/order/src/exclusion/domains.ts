import { getDomain, parse } from 'tldts';

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

const providers = words(`
  gmail.com googlemail.com msn.com icloud.com me.com mac.com ymail.com rocketmail.com aim.com mail.com email.com gmx.net
  proton.me protonmail.com protonmail.ch pm.me tuta.com tuta.io tutanota.com tutanota.de tutamail.com
  fastmail.com fastmail.fm hey.com zoho.com zohomail.com
  comcast.net att.net sbcglobal.net bellsouth.net verizon.net cox.net charter.net rogers.com shaw.ca bigpond.com
  btinternet.com sky.com virginmedia.com talktalk.net ntlworld.com
  web.de t-online.de freenet.de posteo.de mailbox.org mail.de arcor.de bluewin.ch
  orange.fr wanadoo.fr free.fr sfr.fr laposte.net libero.it virgilio.it ziggo.nl telenet.be
  wp.pl o2.pl onet.pl interia.pl seznam.cz ukr.net mail.ru bk.ru inbox.ru list.ru ya.ru yandex.ru yandex.com rambler.ru
  qq.com foxmail.com 163.com 126.com yeah.net sina.com sina.cn sohu.com aliyun.com 139.com 189.cn
  naver.com daum.net hanmail.net kakao.com docomo.ne.jp ezweb.ne.jp au.com softbank.ne.jp softbank.jp
  rediffmail.com uol.com.br bol.com.br terra.com.br ig.com.br
  abv.bg mail.bg centrum.cz email.cz azet.sk freemail.hu citromail.hu op.pl inbox.lv i.ua sapo.pt alice.it tiscali.it
  skynet.be kpnmail.nl planet.nl online.no telia.com eircom.net neuf.fr bbox.fr blueyonder.co.uk tiscali.co.uk
  nate.com 21cn.com tom.com hinet.net biglobe.ne.jp ocn.ne.jp nifty.com walla.co.il
  telus.net sympatico.ca bell.net videotron.ca earthlink.net optonline.net frontier.com juno.com
  xtra.co.nz bigpond.net.au optusnet.com.au iinet.net.au tpg.com.au`);

const relays = words(`
  appleid.com duck.com mozmail.com firefox.com passmail.net passmail.com passinbox.com passfwd.com
  simplelogin.com simplelogin.co simplelogin.fr slmail.me aleeas.com addy.io anonaddy.com anonaddy.me`);

/** These have a domain per country. The suffixes are listed, because anyone could register the name under an obscure one. */
const brands = words('hotmail outlook live yahoo aol gmx');
const brandSuffixes = words(`
  com co.uk ie de at ch fr be nl it es pt se no dk fi pl gr ca cn jp co.jp in co.in co.id co.nz co.za
  com.au com.br com.ar com.mx com.tr com.tw com.hk com.sg com.ph com.vn
  co.th co.kr kr my com.my ph sg hk co.il sa ro ru us cz sk hu lv li eu cl com.co com.pe com.ve com.gr`);

/** The part of a host that someone has registered. Null for an IP address and for a public suffix, be it `co.uk` or a company's `uk.com`. */
export const registrableDomainOf = (host: string): string | null => getDomain(host, { allowPrivateDomains: true });

/** Whether a host is a company's public suffix, or belongs to a large email provider or a privacy relay. Their users have nothing to do with each other. */
export function isSharedProvider(host: string): boolean {
  const { domain, domainWithoutSuffix, publicSuffix } = parse(host);
  if (domain === null) return false;
  return (
    registrableDomainOf(host) === null ||
    providers.has(domain) ||
    relays.has(domain) ||
    (brands.has(domainWithoutSuffix!) && brandSuffixes.has(publicSuffix!))
  );
}
