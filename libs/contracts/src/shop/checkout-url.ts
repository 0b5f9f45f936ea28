/** Whether this can be a shop's `checkoutUrl`. Plain HTTP is only for a shop on the developer's machine. */
export function isCheckoutUrl(template: string): boolean {
  const url = template.replaceAll(/\{(?:order|sale)Id\}/g, 'id');
  return (
    /^(?:https:\/\/[^/?#@{\\]+|http:\/\/(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?)[/?#].*\{orderId\}/.test(
      template,
    ) &&
    !/[{}\s\p{Cc}]/u.test(url) &&
    URL.canParse(url)
  );
}
