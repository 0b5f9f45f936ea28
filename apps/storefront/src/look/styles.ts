import css from './sale.css?inline';

/** The styles of the element. The storefront's own pages use them too, so that they are loaded only once. Null before Safari 16.4. */
export const styles = 'adoptedStyleSheets' in document ? new CSSStyleSheet() : null;
const added = new Set<string>();

/** For a script that is loaded later, so that the first view does not pay for its styles. */
export function addStyles(more: string): void {
  styles?.replaceSync([...added.add(more)].join(''));
}

addStyles(css);
