/** A larger description stays a request of its own: it would delay the page's scripts, and its compression the gateway. */
const charactersMax = 32_000;

/** The storefront's HTML with the description of its sale, which saves each visitor a request. index.html reads it. */
export function withDescription(html: string, saleId: string, description: object): string {
  // Without a `<`, no text of a merchant can end the element.
  const json = JSON.stringify(description).replaceAll('<', '\\u003c');
  if (json.length > charactersMax) return html;
  const element = `<script type="application/json" id="/${saleId}/description">${json}</script>`;
  return html.replace('<script>', () => `${element}\n<script>`);
}
