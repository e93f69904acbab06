/**
 * Keeps the view of a page in the fragment of its address, so that Reload, Back and a copied address return to it.
 *
 * A fragment has a name and fields, and both are optional: `#2B`, `#scene=3` or `#figure-8&scene=3&view=lanes`. The
 * fields come from the author of the link, so a view must check them.
 *
 * A page in `<iframe data-address="picture.">` uses the address of the page around it. The attribute's value is the
 * prefix of its fields there, and can be empty.
 */

/** The fields of a view. One that is `undefined` is not in the address. */
export type ViewFields = Readonly<Record<string, string | undefined>>;

export interface ViewFragment {
  /** Empty if there is none. */
  readonly name: string;
  readonly fields: ViewFields;
}

/** Safari refuses more than 100 changes of the address in 30 s. So after a burst, there is one change per interval. */
const BURST = 20;
const INTERVAL_MS = 400;

/** Matches the punctuation and spaces of a mail at the end of a link. A browser encodes spaces, `>`, `"` and all beyond ASCII. */
const PUNCTUATION = /(?:[.,;:!?)\]'">]|%0[9AD]|%2[02]|%3E|%C2%(?:A0|BB)|%E2%80%(?:9[89CD]|A6))+$/i;

/** The changes that are not in the address yet. */
let waiting: Partial<ViewFragment> | null = null;
let timer: ReturnType<typeof setTimeout> | undefined;
/** The time at which the changes so far are paid for, with one interval each. */
let paidAt = 0;

export function parseFragment(hash: string): ViewFragment {
  const parts = hash.replace(/^#/, '').replace(PUNCTUATION, '').split('&');
  const name = parts[0]?.includes('=') ? '' : (parts.shift() ?? '');
  return { name, fields: Object.fromEntries(new URLSearchParams(parts.join('&'))) };
}

/** Returns the fragment without its `#`. A field such as `picture.event` goes together with its owner, `picture`. */
export function formatFragment({ name, fields }: ViewFragment): string {
  const isRemoved = (key: string): boolean => key in fields && fields[key] === undefined;
  const kept = Object.entries(fields).flatMap(([key, value]) =>
    value === undefined || isRemoved(key.split('.')[0] ?? '') ? [] : [[key, value]],
  );
  const text = [name, `${new URLSearchParams(kept)}`].filter((part) => part !== '').join('&');
  // An empty field protects a value that ends like a sentence.
  return PUNCTUATION.test(text) ? `${text}&` : text;
}

/** The name in this page's own address, and the fields of its view. */
export function readAddress(): ViewFragment {
  const { owner, prefix } = findOwner();
  const all = Object.entries(parseFragment(owner.location.hash).fields);
  const own = all.flatMap(([key, value]) =>
    key.startsWith(prefix) ? [[key.slice(prefix.length), value]] : [],
  );
  return { name: parseFragment(location.hash).name, fields: Object.fromEntries(own) };
}

/** Changes some fields, and the name if there is one. It adds no entry to the browser's history. */
export function writeAddress({ name, fields = {} }: Partial<ViewFragment>): void {
  const { prefix } = findOwner();
  const prefixed = Object.entries(fields).map(([key, value]) => [`${prefix}${key}`, value]);
  waiting = {
    ...waiting,
    ...(name !== undefined && { name }),
    fields: { ...waiting?.fields, ...Object.fromEntries(prefixed) },
  };
  clearTimeout(timer);
  const wait = paidAt - BURST * INTERVAL_MS - performance.now();
  if (wait > 0) timer = setTimeout(flushAddress, wait);
  else flushAddress();
}

/** Adds an entry to the browser's history, so that Back returns to the present view after the next change. */
export function keepForBack(): void {
  flushAddress();
  const { history, location } = findOwner().owner;
  history.pushState(history.state, '', location.href);
}

/** The whole address with these fields, for a link. */
export function addressWith(fields: ViewFields): string {
  const { owner } = findOwner();
  const { name } = parseFragment(owner.location.hash);
  return withFragment(owner.location, { name, fields });
}

/**
 * Calls `listener` when the user goes to another address of the same page. Returns a function that ends this.
 *
 * Its argument is true if the address only names an element, as after a click on "Skip to the text". The view should
 * then stay.
 */
export function onAddressChange(listener: (isAnchor: boolean) => void): () => void {
  const { owner } = findOwner();
  const notify = (): void =>
    listener(owner.document.getElementById(owner.location.hash.slice(1)) !== null);
  owner.addEventListener('hashchange', notify);
  return () => owner.removeEventListener('hashchange', notify);
}

/** Reads a field that counts from 1, and returns its index. Returns `undefined` if it is no number from 1 to `count`. */
export function parseIndex(field: string | undefined, count: number): number | undefined {
  const number = Number(field);
  return Number.isInteger(number) && number >= 1 && number <= count ? number - 1 : undefined;
}

/** Writes the changes that still wait. Call it before the user leaves the page. */
export function flushAddress(): void {
  clearTimeout(timer);
  const { location, history } = findOwner().owner;
  const present = parseFragment(location.hash);
  const changed = waiting?.fields ?? {};
  // The changed fields come last and in their own order, so that a view always has the same address.
  const others = Object.entries(present.fields).filter(([key]) => !(key in changed));
  const fields = { ...Object.fromEntries(others), ...changed };
  const address = withFragment(location, { name: waiting?.name ?? present.name, fields });
  waiting = null;
  if (address === location.href) return;
  paidAt = Math.max(paidAt, performance.now()) + INTERVAL_MS;
  history.replaceState(history.state, '', address);
}

function withFragment({ href }: Location, fragment: ViewFragment): string {
  return Object.assign(new URL(href), { hash: formatFragment(fragment) }).href;
}

/** The window whose address has this page's fields. A frame of another origin, such as a file, has no `frameElement`. */
function findOwner(): { readonly owner: Window; readonly prefix: string } {
  const prefix = frameElement?.getAttribute('data-address') ?? null;
  return prefix === null ? { owner: window, prefix: '' } : { owner: parent, prefix };
}
