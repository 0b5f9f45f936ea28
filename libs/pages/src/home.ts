/** The path of the storefront's first page, if it also has other paths: the gateway adds this element. A host of static files does not. */
export const homePath = (): string | undefined =>
  document.querySelector<HTMLMetaElement>('meta[name="floodgate-home"]')?.content;

/** The address of this page without the path of a sale, and without the parts after `?` and `#`. */
export const homeUrl = (): string => location.origin + (homePath() ?? location.pathname);
