/** A larger description stays a request of its own: it would delay the page's scripts, and its compression the gateway. */
const charactersMax = 32_000;

/** The storefront's HTML with the description of its sale, which saves each visitor a request. index.html reads it. */
export function withDescription(html: string, saleId: string, description: object): string {
  return withJson(html, `id="/${saleId}/description"`, description);
}

/** The same for the stock. Caches can keep the page for longer than `untilMs`, and index.html then requests the stock itself. */
export function withStock(html: string, saleId: string, stock: { content: object; untilMs: number }): string {
  return withJson(html, `id="/${saleId}/stock" data-until="${Math.floor(stock.untilMs)}"`, stock.content);
}

function withJson(html: string, attributes: string, content: object): string {
  // Without a `<`, no text of a merchant can end the element.
  const json = JSON.stringify(content).replaceAll('<', '\\u003c');
  if (json.length > charactersMax) return html;
  const element = `<script type="application/json" ${attributes}>${json}</script>`;
  return html.replace('<script>', () => `${element}\n<script>`);
}
