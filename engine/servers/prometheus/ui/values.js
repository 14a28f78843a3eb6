// Formatting and parsing of durations, times, series and numbers.
import {make, now, quote} from './page.js';

const units = [['y', 31536000], ['w', 604800], ['d', 86400], ['h', 3600], ['m', 60], ['s', 1]];

/* Parses a duration such as "1h30m" or "90" into seconds. Returns NaN if it is invalid. */
export function parseSpan(text) {
  const trimmed = text.trim();
  if (/^\d+(\.\d+)?$/.test(trimmed)) return Number(trimmed);
  const parts = /^(?:(\d+)y)?(?:(\d+)w)?(?:(\d+)d)?(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?(?:(\d+)ms)?$/.exec(trimmed);
  if (!trimmed || !parts) return NaN;
  return units.reduce((sum, [, size], i) => sum + size * (parts[i + 1] || 0), (parts[7] || 0) / 1000);
}

export function formatSpan(seconds) {
  let text = '', rest = Math.round(seconds * 1000) / 1000;
  for (const [unit, size] of units) {
    const count = Math.floor(rest / size);
    if (count) text += count + unit;
    rest -= count * size;
  }
  return text + (rest >= 0.001 ? Math.round(rest * 1000) + 'ms' : '') || '0s';
}

/* Times are in UTC, as in the server logs and in Prometheus URLs, unless the user selects local time. */
let isLocal = false;
try {
  isLocal = localStorage.getItem('local-time') === 'yes';
} catch {
  // localStorage is unavailable: use UTC.
}
export const usesLocalTime = () => isLocal;
export function useLocalTime(enabled) {
  isLocal = enabled;
  try {
    localStorage.setItem('local-time', enabled ? 'yes' : 'no');
  } catch {
    // localStorage is unavailable: the setting applies to this page only.
  }
}

const toIsoString = (milliseconds, isLocalClock) =>
  new Date(milliseconds - (isLocalClock ? new Date(milliseconds).getTimezoneOffset() * 60000 : 0)).toISOString();

/* Formats a time as "2026-12-20 05:00:00" in the selected time zone. Pass false for UTC, which URLs use. */
export const formatTime = (milliseconds, isLocalClock = isLocal) =>
  toIsoString(milliseconds, isLocalClock).slice(0, 19).replace('T', ' ');
/* Formats a time of day as "05:00:00.123". */
export const formatClock = (milliseconds) => toIsoString(milliseconds, isLocal).slice(11, 23).replace(/\.000$/, '');
/* Parses a time into Unix milliseconds, or returns null. The date and seconds are optional: "05:00" means today. */
export function parseTime(text, isLocalClock = isLocal) {
  const parts = /^(?:(\d{4}-\d\d-\d\d)[ T])?(\d\d:\d\d(?::\d\d)?)$/.exec(text.trim());
  if (!parts) return null;
  const parsed = Date.parse((parts[1] || toIsoString(now(), isLocalClock).slice(0, 10)) + 'T' + parts[2]
    + (isLocalClock ? '' : 'Z'));
  return Number.isNaN(parsed) ? null : parsed;
}

export const timeOf = (iso) => make('time', {datetime: iso, title: iso}, formatTime(Date.parse(iso)));

/* Names with special characters are quoted, and such a metric name goes inside the braces: {"a.b", "c.d"="value"}. */
const isPlainMetric = (name) => /^[a-zA-Z_:][\w:]*$/.test(name);
const labelName = (name) => /^[a-zA-Z_]\w*$/.test(name) ? name : quote(name);
export const metricSelector = (name) => isPlainMetric(name) ? name : '{' + quote(name) + '}';

/* Formats a series as name{label="value"}. */
export function seriesText(labels) {
  const metric = labels.__name__ || '', isPlain = !metric || isPlainMetric(metric);
  const pairs = Object.entries(labels).filter(([name]) => name !== '__name__');
  const inner = [...(isPlain ? [] : [quote(metric)]), ...pairs.map(([name, value]) => labelName(name) + '=' + quote(value))].join(', ');
  return (isPlain ? metric : '') + (inner || !metric ? '{' + inner + '}' : '');
}

/* Like seriesText(), but returns an element with the label values in bold, so that series are easier to compare. */
export function seriesElement(labels) {
  const metric = labels.__name__ || '', isPlain = !metric || isPlainMetric(metric);
  const pairs = Object.entries(labels).filter(([name]) => name !== '__name__');
  const inner = pairs.flatMap(([name, value], i) =>
    [(i || !isPlain ? ', ' : '') + labelName(name) + '=', make('b', {}, quote(value))]);
  if (!isPlain) inner.unshift(quote(metric));
  return make('span', {class: 'series'}, isPlain ? metric : '', ...(inner.length || !metric ? ['{', ...inner, '}'] : []));
}

/* Formats a number with up to six significant digits and an SI prefix: 1.2k, 3M, 4.5µ. */
export function shortNumber(value) {
  const size = Math.abs(value);
  if (!Number.isFinite(value) || size === 0) return String(value);
  for (const [prefix, factor] of [['T', 1e12], ['G', 1e9], ['M', 1e6], ['k', 1e3], ['', 1e-3], ['µ', 1e-6], ['n', 1e-9]])
    if (size >= factor * 0.9999999) return Number((value / (prefix ? factor : 1)).toPrecision(6)) + prefix;
  return value.toPrecision(3);
}

/* Formats an API timestamp as "3s ago". Year 1, Go's zero time, means "never". */
export function ago(iso, formatDuration) {
  const elapsed = now() - Date.parse(iso);
  return iso.startsWith('0001-') ? 'never' : elapsed < 1000 ? 'just now' : formatDuration(elapsed) + ' ago';
}

/* Formats an elapsed time: 0.0012 → "1.2 ms". */
export const tookText = (seconds) =>
  seconds >= 1 ? seconds.toFixed(2) + ' s' : (seconds * 1000).toPrecision(seconds >= 0.1 ? 3 : 2) + ' ms';

/* Returns the URL of the Query page for an expression, in the form that alerts link to. */
export const queryAddress = (expression) => 'graph?g0.expr=' + encodeURIComponent(expression) + '&g0.tab=1';
