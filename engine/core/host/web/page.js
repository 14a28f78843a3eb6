// Helpers shared by the web UIs of all nodes. API responses are untrusted: insert them only as text (textContent),
// never as markup.

export const byId = (id) => document.getElementById(id);

/* visible() escapes characters that are invisible or reorder the surrounding text, like engine/base/visible.cpp. */
const controlCharacters =
  // eslint-disable-next-line no-control-regex -- finding them is its purpose
  /[\0-\x08\x0b-\x1f\x7f-\x9f\xad\u061c\u180e\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]/g;
export const visible = (text) => text.replace(controlCharacters, (char) => '\\u' + char.charCodeAt(0).toString(16).padStart(4, '0'));

/* Creates an element: make('p', {class: 'note'}, 'text', otherElement …). Attributes named on… add event listeners. */
export function make(name, attributes, ...children) {
  const element = document.createElement(name);
  for (const [key, value] of Object.entries(attributes || {})) {
    if (key.startsWith('on')) element.addEventListener(key.slice(2), value);
    else if (value !== null && value !== undefined)
      element.setAttribute(key, ['title', 'aria-label', 'placeholder'].includes(key) ? visible(String(value)) : value);
  }
  element.append(...children.filter((child) => child !== null && child !== undefined)
    .map(escapeChild));
  return element;
}

/* Applies visible() to a string child. Elements pass through unchanged. */
const escapeChild = (child) => typeof child === 'string' ? visible(child) : child;

/* Replaces the children of `element`, and restores focus to the descendant with the same data-key or href. */
export function fill(element, ...children) {
  const keyOf = (node) => node.dataset.key ?? node.getAttribute('href') ?? undefined;
  const focused = element.contains(document.activeElement) ? keyOf(document.activeElement) : undefined;
  element.replaceChildren(...children.map(escapeChild));
  if (focused === undefined) return;
  for (const candidate of element.querySelectorAll('[data-key], a'))
    if (keyOf(candidate) === focused) return candidate.focus({preventScroll: true});
}

/* Fills a <dl> with [term, description] pairs. */
export function fillList(element, pairs) {
  fill(element, ...pairs.flatMap(([term, value]) => [make('dt', {}, term), make('dd', {}, value)]));
}

const lastRenderedJson = {}; // by view name
/* Returns true if `value` differs from that of the last call for `view`. Used to skip needless re-rendering. */
export function changed(view, value) {
  const text = JSON.stringify(value);
  if (lastRenderedJson[view] === text) return false;
  lastRenderedJson[view] = text;
  return true;
}

export function setProblem(text) {
  byId('problem').textContent = visible(text);
  byId('problem').hidden = !text;
}

/* Runs `work` and shows its error at the top of the page. Clears the error on success. */
export async function attempt(work) {
  try {
    await work();
    setProblem('');
  } catch (error) {
    setProblem(error.message);
  }
}

/* Time formatting */
export const localTime = (iso) => new Date(iso).toLocaleString(undefined, {dateStyle: 'medium', timeStyle: 'medium'});

/* Formats a duration with its two largest non-zero units, such as "1h 30m". */
export function span(milliseconds) {
  let seconds = Math.max(0, Math.round(milliseconds / 1000));
  const parts = [];
  for (const [unit, size] of [['d', 86400], ['h', 3600], ['m', 60], ['s', 1]]) {
    const count = Math.floor(seconds / size);
    if (count && parts.length < 2) parts.push(count + unit);
    seconds -= count * size;
  }
  return parts.join(' ') || '0s';
}

export function timeElement(iso) {
  return make('time', {datetime: iso, title: iso}, localTime(iso));
}

export const quote = (text) => '"' + text.replace(/\\/g, '\\\\').replace(/\n/g, '\\n').replace(/"/g, '\\"') + '"';

/* Returns true if `url` is safe to link to. URLs are untrusted input, so only http and https are allowed. */
export const leadsSomewhere = (url) => /^https?:\/\//i.test(url);
export const linkTo = (url, text) => leadsSomewhere(url)
  ? make('a', {href: url, rel: 'noreferrer noopener', target: '_blank'}, text || url) : make('span', {}, url);
