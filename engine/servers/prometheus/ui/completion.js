// PromQL autocompletion for metrics, functions, labels and label values. No suggestion is preselected, so Enter alone
// always runs the query. The arrow keys and Enter accept a suggestion, and Tab accepts the first.
import {make} from './page.js';
import {ask} from './api.js';
import {metricSelector} from './values.js';

const suggestionsMax = 50;
const cacheMilliseconds = 30000;

const functions = ('abs absent absent_over_time acos acosh asin asinh atan atanh avg_over_time ceil changes clamp clamp_max '
  + 'clamp_min cos cosh count_over_time day_of_month day_of_week day_of_year days_in_month deg delta deriv exp floor '
  + 'histogram_count histogram_fraction histogram_quantile histogram_sum holt_winters hour idelta increase irate '
  + 'label_join label_replace last_over_time ln log10 log2 max_over_time min_over_time minute month pi predict_linear '
  + 'present_over_time quantile_over_time rad rate resets round scalar sgn sin sinh sort sort_desc sqrt stddev_over_time '
  + 'stdvar_over_time sum_over_time tan tanh time timestamp vector year').split(' ');
// Functions added or removed since Prometheus 2.42: [major * 100 + minor, added, removed].
const functionChanges =
  [[247, ['histogram_stddev', 'histogram_stdvar'], []], [251, ['histogram_avg'], []], [300, [], ['holt_winters']]];
const aggregations = 'avg bottomk count count_values group max min quantile stddev stdvar sum topk'.split(' ');
const keywords = 'and bool by group_left group_right ignoring offset on or unless without'.split(' ');
const labelListKeywords = new Set(['by', 'without', 'on', 'ignoring', 'group_left', 'group_right']);

/* Returns the completion context at the end of `text`, or null if there is nothing to complete:
   {kind: 'name' | 'label' | 'value', word, metric, label}. */
export function contextAt(text) {
  const tokens = /#[^\n]*|(["'`])(?:\\[^]|(?!\1)[^\\])*(\1?)|[a-zA-Z_:][\w:]*|\d[\w.]*|[^]/g;
  const parentheses = [];
  let metric = null, label = '', name = '', isInBrackets = false, context = null;
  for (const token of text.matchAll(tokens)) {
    const [word, quoteMark, endMark] = token;
    context = null;
    if (quoteMark) {
      if (!endMark && metric !== null) context = {kind: 'value', word: word.slice(1), metric, label};
      continue;
    }
    if (/^[a-zA-Z_:]/.test(word)) {
      if (!isInBrackets) context = {kind: metric !== null || parentheses.at(-1) ? 'label' : 'name', word, metric};
      if (metric !== null) label = word;
      else name = word;
      continue;
    }
    if (word === '{') metric = name;
    if (word === '}') metric = null;
    if (word === '[') isInBrackets = true;
    if (word === ']') isInBrackets = false;
    if (word === '(') parentheses.push(labelListKeywords.has(name.toLowerCase()));
    if (word === ')') parentheses.pop();
    if ((word === '{' || word === '(' || word === ',') && (metric !== null || parentheses.at(-1)))
      context = {kind: 'label', word: '', metric};
    if (/\S/.test(word)) name = '';
    if (word.startsWith('#')) context = null;
  }
  return context;
}

/* API responses, cached for `cacheMilliseconds`. A failed request resolves to null. */
const cache = new Map();
function fetchCached(path, parameters) {
  const key = path + JSON.stringify(parameters || {});
  const found = cache.get(key);
  if (found && Date.now() - found.fetchedAt < cacheMilliseconds) return found.response;
  const response = ask(path, parameters).catch(() => null);
  cache.set(key, {fetchedAt: Date.now(), response});
  return response;
}

/* Returns the PromQL functions of the version that the server reports. */
async function supportedFunctions() {
  const [major, minor] = String((await fetchCached('status/buildinfo') || {}).version || '2.42').split('.').map(Number);
  return functionChanges.filter(([since]) => since <= major * 100 + minor)
    .reduce((names, [, added, removed]) => [...names, ...added].filter((name) => !removed.includes(name)), functions).sort();
}

async function candidatesOf(context) {
  const selector = context.metric ? {'match[]': context.metric} : undefined;
  const plain = (names, note) => (names || []).map((name) => ({name, note}));
  if (context.kind === 'value')
    return plain(context.label ? await fetchCached('label/' + encodeURIComponent(context.label) + '/values', selector) : []);
  if (context.kind === 'label') return plain((await fetchCached('labels', selector) || []).filter((name) => name !== '__name__'));
  const [metrics, metadata, functionNames] = await Promise.all(
    [fetchCached('label/__name__/values'), fetchCached('metadata'), supportedFunctions()]);
  const noteOf = (name) => {
    const entries = metadata && (metadata[name] || metadata[name.replace(/_(bucket|count|sum)$/, '')]);
    return entries ? entries[0].type + ': ' + entries[0].help : '';
  };
  return [...(metrics || []).map((name) => ({name, note: noteOf(name), text: metricSelector(name)})),
    ...plain(functionNames, 'function').map((item) => ({...item, suffix: '('})),
    ...plain(aggregations, 'aggregation').map((item) => ({...item, suffix: '('})), ...plain(keywords, 'keyword')];
}

/* Returns the candidates that contain `word`, prefix matches first. */
function matching(candidates, word) {
  const needle = word.toLowerCase();
  const rank = ({name}) => name.toLowerCase().startsWith(needle) ? 0 : 1;
  return candidates.filter(({name}) => name.toLowerCase().includes(needle))
    .sort((a, b) => rank(a) - rank(b)).slice(0, suggestionsMax);
}

/* Adds autocompletion to `editor`. Suggestions appear below it, in `list`. */
export function offerCompletions(editor, list) {
  let suggestions = [], selected = -1, context = null, lastRequestId = 0;
  for (const [key, value] of Object.entries({role: 'combobox', 'aria-autocomplete': 'list', 'aria-expanded': 'false',
    'aria-controls': list.id})) editor.setAttribute(key, value);

  function close() {
    ++lastRequestId;
    list.hidden = true;
    editor.setAttribute('aria-expanded', 'false');
    editor.removeAttribute('aria-activedescendant');
    selected = -1;
  }
  function select(index) {
    selected = (index + suggestions.length) % suggestions.length;
    [...list.children].forEach((item, i) => item.setAttribute('aria-selected', String(i === selected)));
    editor.setAttribute('aria-activedescendant', list.children[selected].id);
    list.children[selected].scrollIntoView({block: 'nearest'});
  }
  function accept(index) {
    const {name, text: insertion = name, suffix = ''} = suggestions[index];
    const end = editor.selectionEnd, begin = end - context.word.length;
    const text = context.kind === 'value' ? name.replace(/[\\"]/g, '\\$&') + (editor.value[end] === '"' ? '' : '"') : insertion;
    const hasSuffix = suffix && editor.value.startsWith(suffix, end);
    editor.setRangeText(text + (hasSuffix ? '' : suffix), begin, end, 'end');
    close();
    editor.focus();
    editor.dispatchEvent(new Event('input', {bubbles: true}));
  }
  async function suggest(isExplicit) {
    const requestId = ++lastRequestId;
    context = editor.selectionStart === editor.selectionEnd ? contextAt(editor.value.slice(0, editor.selectionEnd)) : null;
    if (!context && isExplicit) context = {kind: 'name', word: '', metric: null};
    if (!context || (context.kind === 'name' && !context.word && !isExplicit)) return close();
    const found = matching(await candidatesOf(context), context.word);
    if (requestId !== lastRequestId) return;
    if (!found.length || (found.length === 1 && found[0].name === context.word)) return close();
    suggestions = found;
    selected = -1;
    list.replaceChildren(...found.map(({name, note}, i) => make('li', {role: 'option', id: list.id + '-' + i,
      'aria-selected': 'false', onpointerdown: (event) => { event.preventDefault(); accept(i); }},
      make('b', {}, name), note ? make('span', {class: 'quiet'}, note) : null)));
    list.hidden = false;
    editor.setAttribute('aria-expanded', 'true');
    editor.removeAttribute('aria-activedescendant');
  }

  editor.addEventListener('input', () => suggest(false));
  editor.addEventListener('blur', close);
  editor.addEventListener('keydown', (event) => {
    if (event.key === ' ' && event.ctrlKey) {
      event.preventDefault();
      suggest(true);
    } else if (event.key === 'Enter' && selected < 0) {
      close(); // panel.js then runs the query
    } else if (!list.hidden) {
      const action = {ArrowDown: () => select(selected + 1), ArrowUp: () => select(selected < 0 ? -1 : selected - 1),
        Enter: () => accept(selected), Tab: () => accept(Math.max(selected, 0)), Escape: close}[event.key];
      if (!action || (event.key === 'Tab' && event.shiftKey)) return;
      event.preventDefault();
      action();
    }
  });
}
