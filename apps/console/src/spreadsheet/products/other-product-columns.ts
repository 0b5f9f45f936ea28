import type { OtherColumns } from '../columns/layout.js';

/** Whole headings only: `Weight` changes nothing, but `Price by weight` does. */
const harmless = `
  (?:product.|item.|variant.|sku.)?(?:id|ean|gtin|upc|isbn|barcode|url|link|handle|slug|type|category|group|weight)
  # no\\.? nr\\.? pos\\.? position brand vendor supplier manufacturer categories collection tags? keywords material
  (?:net|gross|shipping).weight length width height depth hs.code country.of.origin created(?:.at)? updated(?:.at)?
  seo.* meta.(?:title|description) marke hersteller lieferant kategorien? warengruppe gewicht länge breite höhe
  序号 (?:商品|宝贝|规格|sku).?id (?:商品)?条形?码 品牌 供应商 (?:商品)?(?:分类|类目|类别) 标签 材质 产地 重量 (?:创建|更新)时间`
  .trim()
  .split(/\s+/);

/** Notes with a percentage, an amount, a pack or a period. A title such as `Price list 2031` has none of them. */
const terms = [
  /\d\s*[%％折]|\p{Sc}\s*\d|\d\s*(?:\p{Sc}|元|[A-Z]{3}\b)/u,
  /\b(?:per|pro|je|packs?|cases? of|dozen|minimum|mindest\w*|discount\w*|rabatt\w*|half price|reserv\w*)\b|每|起订|满减|预留/i,
  /\b(?:valid|until|expir\w*|gültig)\b|\b(?:bis|ab|from)\b.*\d|有效期|截止|生效/i,
];

export const otherColumns: OtherColumns = {
  confirmsAll: true,
  harmless: new RegExp(`^(?:${harmless.join('|')})\\s*(?:[(（].*)?$`, 'i'),
  isTerm: (note) => [...terms, otherColumns.dropped].some((words) => words.test(note)),
  kinds: /\btype?\b|visib|sichtbar|类型|可见/i,
  neverFilters: /tax|vat|steuer|mwst|税|unit|einheit|单位/i,
  kept: /^(?:active|published|live|enabled|available|in stock|on sale|for sale|aktiv|veröffentlicht|lieferbar|verfügbar|auf lager|在售|出售中|销售中|已?上架|正常|有货)$/i,
  dropped:
    /\b(?:draft|archived?|unpublished|unlisted|private|hidden|inactive|disabled|deleted|discontinued|unavailable|external|grouped|sold out|out of stock|not for sale|do not sell|entwurf|archiv(?:iert)?|inaktiv|deaktiviert|ausverkauft|ausgelistet|eingestellt|gesperrt|nicht (?:lieferbar|verkaufen))\b|草稿|下架|停售|停产|归档|售罄|缺货|仓库中|已删除|非卖/i,
  keepsIf:
    /^(?:is |product |im onlineshop )?(?:status|active|published|enabled|visible|available|in stock|for sale|sell|online|aktiv|veröffentlicht|sichtbar|lieferbar|verfügbar|vorrätig|(?:是否)?(?:上架|在售|启用)|已发布|有货)(?: (?:on |for |\().*|\W*)$/i,
  dropsIf:
    /^(?:is )?(?:draft|archived|discontinued|hidden|deleted|disabled|inactive|excluded?|sold out|entwurf|archiviert|inaktiv|gesperrt|ausverkauft|(?:是否|已)?(?:下架|停售|停产))\W*$/i,
};
