/** A button, link or field that takes input now. */
export interface Control {
  role: 'button' | 'link' | 'radio' | 'field';
  name: string;
  /** A field's text, or `checked`. */
  value: string;
  hasFocus: boolean;
}

/** What a buyer can perceive of a page. It has no class names, so the walk can judge the pages of any version. */
export interface Screen {
  url: string;
  /** Tells two loads of an address apart. */
  loadedAtMs: number;
  /** The visible text, with a line for each block. */
  text: string;
  /** With an open dialog: only those in it. */
  controls: Control[];
}

/** A tap on a control, or a text for a field. */
export interface Input extends Pick<Control, 'role' | 'name'> {
  text?: string;
  taps?: number;
}

export const find = ({ controls }: Screen, role: Control['role'], name: RegExp): Control | undefined =>
  controls.find((control) => control.role === role && name.test(control.name));

/**
 * Runs in the browser. Reads the screen, and then gives the input, in one task: so a page that changes cannot move another button under the
 * finger. It also needs far less CPU than Playwright's locators.
 * @returns the screen before the input; null if the control is gone or covered
 */
export function useScreen(input: Input | null): Screen | null {
  const { document, location, getComputedStyle } = globalThis as any;
  const elements: any[] = [];
  const textIn = (node: any): string => {
    if (node.nodeName === '#text') return node.data;
    if (!node.matches) return '';
    const { display } = getComputedStyle(node);
    if (display !== 'contents' && !node.checkVisibility({ visibilityProperty: true })) return '';
    elements.push(node);
    const text = node.matches('select') ? '' : [...(node.shadowRoot ?? node).childNodes].map(textIn).join('');
    return display === 'inline' ? text : `\n${text}\n`;
  };
  const text = document.body
    ? textIn(document.body)
        .replaceAll(/\s*\n\s*/g, '\n')
        .trim()
    : '';
  const dialog = elements.find((element) => element.matches('dialog:modal'));
  const usable = elements.filter(
    (element) =>
      element.matches(':is(button, a, input, select, textarea):not(:disabled, [aria-disabled=true])') &&
      (dialog?.contains(element) ?? true),
  );
  const roles: Record<string, Control['role']> = { BUTTON: 'button', A: 'link' };
  const controls = usable.map((element): Control => ({
    role: roles[element.tagName] ?? (element.type === 'radio' ? 'radio' : 'field'),
    name: (element.ariaLabel ?? (element.labels?.[0] ?? element).textContent).trim(),
    value: element.type === 'radio' ? (element.checked ? 'checked' : '') : (element.value ?? ''),
    hasFocus: element.matches(':focus'),
  }));
  const screen = { url: location.href, loadedAtMs: performance.timeOrigin, text, controls };
  if (!input) return screen;

  const isUncovered = (element: any): boolean =>
    ['nearest', 'center', 'start'].some((block) => {
      element.scrollIntoView({ block, behavior: 'instant' });
      const { x, y, width, height } = element.getClientRects()[0];
      return (element.closest('label') ?? element).contains(
        element.getRootNode().elementFromPoint(x + width / 2, y + height / 2),
      );
    });
  const target = usable.find(
    (element, at) => controls[at]!.role === input.role && controls[at]!.name === input.name && isUncovered(element),
  );
  if (!target) return null;
  if (input.text === undefined) {
    target.click();
    if (input.taps === 2) setTimeout(() => target.isConnected && isUncovered(target) && target.click(), 120);
  } else {
    target.value = input.text;
    for (const type of ['input', 'change']) target.dispatchEvent(new Event(type, { bubbles: true }));
  }
  return screen;
}

/** Runs in the browser. Playwright keeps all tabs visible, so this tells the page otherwise. */
export function setHidden(isHidden: boolean): void {
  const { document } = globalThis as any;
  Object.defineProperties(document, {
    hidden: { value: isHidden, configurable: true },
    visibilityState: { value: isHidden ? 'hidden' : 'visible', configurable: true },
  });
  document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
}
