// The Query page: panels that show the result of an expression as a table or chart. Their state is stored in the URL
// (g0.expr, g0.tab …), in the format that Prometheus 2.x writes and 3.x reads.
import {fill, make, now, reconcile, visible} from './page.js';
import {askFully} from './api.js';
import {drawChart} from './chart.js';
import {offerCompletions} from './completion.js';
import {formatClock, formatSpan, formatTime, parseSpan, parseTime, seriesElement, useLocalTime, usesLocalTime}
  from './values.js';

const rowsMax = 1000;   // table rows shown until the user expands the table
const pointsMax = 250;  // target points per series if no step is given
const rangeDefault = 3600;
/* The presets that the − and + buttons step through, in seconds. */
const ranges = ['1s', '10s', '1m', '5m', '15m', '30m', '1h', '2h', '6h', '12h', '1d', '2d', '1w', '2w', '4w', '8w', '1y']
  .map(parseSpan);

/* Parses the state of each panel from the URL. */
function readUrlState() {
  const states = [];
  for (const [key, value] of new URLSearchParams(location.search)) {
    const parts = /^g(\d{1,3})\.(\w+)$/.exec(key);
    if (!parts) continue;
    const state = states[parts[1]] = states[parts[1]] || {expr: '', isChart: false, range: rangeDefault};
    const name = parts[2];
    if (name === 'expr') state.expr = value;
    if (name === 'tab') state.isChart = value === '0' || value === 'graph';
    if (name === 'stacked') state.isStacked = value === '1';
    if (name === 'display_mode') state.isStacked = value === 'stacked';
    if (name === 'range_input') Object.assign(state, {range: parseSpan(value) || rangeDefault, isRangeChosen: true});
    if (name === 'end_input') state.end = parseTime(value, false);
    if (name === 'moment_input') state.moment = parseTime(value, false);
    if (name === 'step_input' || name === 'res_step') state.step = parseSpan(value) || null;
  }
  return states.filter(Boolean);
}

function writeUrlState(states, addToHistory) {
  const parameters = new URLSearchParams();
  states.forEach((state, i) => {
    const set = (name, value) => parameters.set('g' + i + '.' + name, value);
    set('expr', state.expr);
    set('tab', state.isChart ? '0' : '1');
    set('stacked', state.isStacked ? '1' : '0');
    set('range_input', formatSpan(state.range));
    if (state.end) set('end_input', formatTime(state.end, false));
    if (state.moment) set('moment_input', formatTime(state.moment, false));
    if (state.step) set('step_input', state.step);
  });
  const address = '?' + parameters;
  if (address === location.search) return;
  if (addToHistory) history.pushState(null, '', address);
  else history.replaceState(null, '', address);
}

/* Result tables */
function valueCell(result) {
  if (result.values) // range vector: show each sample with its timestamp
    return make('td', {}, ...result.values.map(([time, value]) =>
      make('div', {}, value + ' ', make('span', {class: 'quiet'}, '@ ' + formatClock(time * 1000)))));
  return make('td', {}, result.histogram ? JSON.stringify(result.histogram[1]) : result.value[1]);
}

/* Returns the elements for at most `rowCount` rows. `expand` is called when the user asks for the rest. */
function resultTable({resultType, result}, rowCount, expand) {
  if (resultType === 'scalar' || resultType === 'string') result = [{metric: null, value: result}];
  if (!result.length) return [make('p', {class: 'empty'}, 'No series matches, or none has a value at this time.')];
  const table = make('table', {class: 'answer'},
    make('thead', {}, make('tr', {}, make('th', {}, 'Series'), make('th', {}, 'Value'))),
    make('tbody', {}, ...result.slice(0, rowCount).map((row) =>
      make('tr', {}, make('td', {}, row.metric ? seriesElement(row.metric) : resultType), valueCell(row)))));
  if (result.length <= rowCount) return [table];
  return [table, make('button', {type: 'button', 'data-key': 'all rows', onclick: expand}, 'Show all ' + result.length + ' rows')];
}

/* Creates the panel for one expression. `page`: {changed(addToHistory), remove(panel)} */
function makePanel(state, number, page) {
  const editor = make('textarea', {rows: '1', spellcheck: 'false', autocomplete: 'off', autocapitalize: 'off',
    'aria-label': 'Expression', placeholder: 'Expression: up, rate(http_requests_total[5m]) …'});
  editor.value = state.expr;
  const suggestions = make('ul', {class: 'offers', role: 'listbox', id: 'offers-' + number, hidden: ''});
  const stats = make('p', {class: 'quiet', role: 'status'});
  const errorMessage = make('p', {class: 'fault', role: 'alert', hidden: ''});
  const warnings = make('ul', {class: 'remarks'});
  const output = make('div', {class: 'output', role: 'tabpanel', 'aria-label': 'Answer'});

  const time = (label) => make('input', {class: 'time', 'aria-label': label, placeholder: 'now', spellcheck: 'false',
    title: '2026-12-20 05:00:00, or only 05:00; empty: now'});
  const moment = time('Evaluation time'), end = time('End time');
  const range = make('input', {class: 'short', 'aria-label': 'Range', spellcheck: 'false'});
  const step = make('input', {class: 'short', 'aria-label': 'Step', placeholder: 'auto', spellcheck: 'false'});
  const stacked = make('input', {type: 'checkbox'});
  const button = (text, label, onClick) =>
    make('button', {type: 'button', 'aria-label': label, title: label, onclick: onClick}, text);
  const tab = (text, isChart) => make('button', {type: 'button', role: 'tab', onclick: () => selectTab(isChart)}, text);
  const tabs = [tab('Table', false), tab('Graph', true)];

  const tableFields = make('div', {class: 'fields'}, make('label', {}, 'Evaluated at', moment));
  const chartFields = make('div', {class: 'fields'},
    make('label', {}, 'Range', make('span', {class: 'joined'}, button('−', 'Shorter range', () => stepRange(-1)), range,
      button('+', 'Longer range', () => stepRange(1)))),
    make('label', {}, 'Until', make('span', {class: 'joined'}, button('‹', 'Earlier', () => shiftEndTime(-1)), end,
      button('›', 'Later', () => shiftEndTime(1)))),
    make('label', {}, 'Step', step),
    make('label', {class: 'check'}, stacked, 'stacked'));

  const form = make('form', {onsubmit: (event) => { event.preventDefault(); execute(true); }},
    make('div', {class: 'question'},
      make('div', {class: 'editor'}, editor, suggestions),
      make('button', {type: 'submit', class: 'primary'}, 'Execute'),
      button('✕', 'Remove this expression', () => page.remove(panel))),
    make('div', {class: 'bar'}, make('div', {class: 'joined', role: 'tablist', 'aria-label': 'Answer as'}, ...tabs),
      tableFields, chartFields));
  const panel = make('article', {class: 'card panel'}, form, stats, errorMessage, warnings, output);

  /* Synchronisation between `state` and the input fields */
  const timeValue = (milliseconds) => milliseconds ? formatTime(milliseconds) : '';
  const timeFrom = (field, fallback) => field.value.trim() ? parseTime(field.value) || fallback : null;
  function showFields() {
    moment.value = timeValue(state.moment);
    end.value = timeValue(state.end);
    range.value = formatSpan(state.range);
    step.value = state.step ? formatSpan(state.step) : '';
    stacked.checked = !!state.isStacked;
    tabs.forEach((tabButton, i) => {
      tabButton.setAttribute('aria-selected', String(!!state.isChart === (i === 1)));
      tabButton.tabIndex = !!state.isChart === (i === 1) ? 0 : -1;
    });
    tableFields.hidden = !!state.isChart;
    chartFields.hidden = !state.isChart;
  }
  function readFields() {
    state.expr = editor.value;
    state.moment = timeFrom(moment, state.moment);
    state.end = timeFrom(end, state.end);
    state.range = parseSpan(range.value) || state.range;
    state.step = parseSpan(step.value) || null;
    state.isStacked = stacked.checked;
  }
  const growEditor = () => {
    editor.style.height = 'auto';
    editor.style.height = editor.scrollHeight + 2 + 'px';
  };

  function selectTab(isChart) {
    state.isChart = isChart;
    execute(true);
  }
  function stepRange(direction) {
    readFields();
    const next = direction > 0 ? ranges.find((size) => size > state.range) : ranges.findLast((size) => size < state.range);
    state.range = next || state.range;
    state.isRangeChosen = true;
    showFields();
    execute(false);
  }
  function shiftEndTime(direction) {
    readFields();
    const next = (state.end || now()) + direction * state.range * 500;
    state.end = next < now() ? Math.round(next / 1000) * 1000 : null; // a future time becomes null (now)
    showFields();
    execute(false);
  }

  /* Query execution */
  let lastController = null, redraw = null, shownData = null, rowCount = rowsMax, isFollowed = false;
  async function execute(addToHistory) {
    readFields();
    showFields();
    page.changed(addToHistory);
    if (lastController) lastController.abort();
    errorMessage.hidden = true;
    isFollowed = false;
    if (!state.expr.trim()) {
      redraw = null;
      stats.textContent = '';
      fill(warnings);
      return fill(output, make('p', {class: 'empty'}, 'Write an expression, and press Enter.'));
    }
    const controller = lastController = new AbortController();
    output.setAttribute('aria-busy', 'true');
    const startedAt = performance.now();
    try {
      const {request, response} = await query(controller.signal);
      if (state.isChart && shrinkRangeToData(response.data.result, request)) return execute(false);
      showStats(response, request, Math.round(performance.now() - startedAt));
      rowCount = rowsMax;
      isFollowed = !(state.isChart ? state.end : state.moment);
      showResult(response.data, request);
    } catch (error) {
      if (controller.signal.aborted) return;
      redraw = null;
      stats.textContent = '';
      errorMessage.textContent = visible(error.message.replace(/^invalid parameter "query": /, ''));
      errorMessage.hidden = false;
      fill(warnings);
      fill(output);
    }
    output.removeAttribute('aria-busy');
  }
  async function query(signal) {
    const request = state.isChart ? rangeRequest() : {query: state.expr, ...(state.moment && {time: state.moment / 1000})};
    return {request, response: await askFully(state.isChart ? 'query_range' : 'query', request, {signal})};
  }
  /* Runs a query for the present again, so that its result follows the server. A chart stands still while it is read. */
  async function refresh() {
    const isWanted = () => isFollowed && !(state.isChart && output.matches(':hover, :focus-within'));
    if (!isWanted()) return;
    const controller = lastController;
    const {request, response} = await query();
    if (controller !== lastController || !isWanted()) return;
    if (response.data.result.length !== shownData.result.length) showStats(response, request);
    showResult(response.data, request);
  }
  function showStats({data, warnings: problems = [], infos = []}, request, elapsed) {
    stats.textContent = [['vector', 'matrix'].includes(data.resultType) ? data.result.length + ' series' : data.resultType,
      state.isChart ? 'a point each ' + formatSpan(request.step) : '', elapsed === undefined ? '' : elapsed + ' ms']
      .filter(Boolean).join(' · ');
    fill(warnings, ...[...problems, ...infos].map((text) => make('li', {}, text)));
  }
  function showResult(data, request) {
    shownData = data;
    redraw = state.isChart ? () => showChart(data.result, request) : null;
    if (redraw) return redraw();
    reconcile(output, resultTable(data, rowCount, () => {
      rowCount = Infinity;
      showResult(shownData);
    }));
  }
  function rangeRequest() {
    const until = (state.end || now()) / 1000;
    const width = state.step || Math.max(Math.floor(state.range / pointsMax), 1);
    return {query: state.expr, start: until - state.range, end: until, step: width};
  }
  /* Shrinks the default range of one hour to fit the data, unless the user has chosen a range. Returns whether the
     range changed, in which case the query must run again. */
  function shrinkRangeToData(result, request) {
    const first = Math.min(...result.map(({values}) => values[0][0]));
    const fitting = ranges.find((size) => size >= 10 && size >= request.end - first);
    const isShorter = !state.isRangeChosen && result.length && fitting < state.range;
    state.isRangeChosen = true;
    if (isShorter) state.range = fitting;
    if (isShorter) showFields();
    return isShorter;
  }
  function showChart(result, request) {
    if (!result.length) return fill(output, make('p', {class: 'empty'}, 'No series has a value in this time.'));
    drawChart(output, result, {...request, isStacked: state.isStacked, zoom(start, until) {
      state.range = Math.max(1, Math.round(until - start));
      state.end = Math.round(until) * 1000;
      showFields();
      execute(true);
    }});
  }

  /* Enter runs the query, Shift+Enter inserts a newline, and the arrow keys switch tabs. */
  editor.addEventListener('input', growEditor);
  offerCompletions(editor, suggestions);
  editor.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' || event.shiftKey || event.defaultPrevented) return;
    event.preventDefault();
    execute(true);
  });
  tabs[0].parentElement.addEventListener('keydown', (event) => {
    if (!['ArrowLeft', 'ArrowRight'].includes(event.key)) return;
    selectTab(!state.isChart);
    tabs[state.isChart ? 1 : 0].focus();
  });
  range.addEventListener('change', () => { state.isRangeChosen = true; });
  for (const field of [moment, end, range, step, stacked]) field.addEventListener('change', () => execute(false));
  let drawnWidth = 0;
  new ResizeObserver(() => {
    if (drawnWidth === output.clientWidth) return;
    drawnWidth = output.clientWidth;
    if (redraw) redraw();
  }).observe(output);
  showFields();
  return Object.assign(panel, {
    state, execute, refresh,
    focusEditor: () => editor.focus(),
    onAttached: () => growEditor(),
    onTimeZoneChanged: () => { showFields(); if (state.expr) execute(false); },
  });
}

export async function showQueries(content) {
  if (content.firstChild) return Promise.all([...content.firstChild.children].map((panel) => panel.refresh()));
  const list = make('div', {});
  const panels = () => [...list.children];
  let lastNumber = 0;
  const page = {
    changed: (addToHistory) => writeUrlState(panels().map((panel) => panel.state), addToHistory),
    remove(panel) {
      panel.remove();
      if (!panels().length) add({expr: '', range: rangeDefault});
      page.changed(true);
      panels()[0].focusEditor();
    },
  };
  function add(state) {
    const panel = makePanel(state, ++lastNumber, page);
    list.append(panel);
    panel.onAttached();
    return panel;
  }
  function loadPanels() {
    list.replaceChildren();
    const states = readUrlState();
    for (const state of states.length ? states : [{expr: '', range: rangeDefault}]) add(state);
    for (const panel of panels()) panel.execute(false);
  }

  const isLocal = make('input', {type: 'checkbox', id: 'local-time'});
  isLocal.checked = usesLocalTime();
  isLocal.addEventListener('change', () => {
    useLocalTime(isLocal.checked);
    for (const panel of panels()) panel.onTimeZoneChanged();
  });
  content.replaceChildren(list, make('div', {class: 'bar'},
    make('button', {type: 'button', id: 'add-panel', onclick: () => add({expr: '', range: rangeDefault}).focusEditor()},
      'Add an expression'),
    make('label', {class: 'check'}, isLocal, 'local time instead of UTC')));
  loadPanels();
  panels()[0].focusEditor();
  addEventListener('popstate', loadPanels);
}
