// The status pages: server, storage, Alertmanagers, flags and configuration.
import {byId, fill, linkTo, listItems, make, now, reconcile, span} from './page.js';
import {ask} from './api.js';
import {formatTime, timeOf} from './values.js';

const card = (title, ...content) => make('div', {class: 'card'}, make('h2', {}, title), ...content);

const list = (pairs) => make('dl', {}, ...listItems(pairs));

const row = (...cells) => make('tr', {}, ...cells.map((cell) => make('td', {}, cell)));
const table = (heads, rows) => make('table', {}, make('thead', {}, make('tr', {}, ...heads.map((head) => make('th', {}, head)))),
  make('tbody', {}, ...rows));

function alertmanagerCards({activeAlertmanagers, droppedAlertmanagers}) {
  const links = (found, empty) => found.length ? make('ul', {}, ...found.map(({url}) => make('li', {}, linkTo(url))))
    : make('p', {class: 'empty'}, empty);
  return [card('Alertmanagers that are told', links(activeAlertmanagers, 'None: alerts reach nobody.')),
    ...(droppedAlertmanagers.length ? [card('Dropped by relabelling', links(droppedAlertmanagers))] : [])];
}

export async function showAlertmanagers(content) {
  reconcile(content, alertmanagerCards(await ask('alertmanagers')));
}

export async function showServer(content) {
  const [runtime, build, alertmanagers] =
    await Promise.all(['status/runtimeinfo', 'status/buildinfo', 'alertmanagers'].map((path) => ask(path)));
  const loaded = runtime.reloadConfigSuccess ? 'loaded' : 'the last reload failed: the one before is in force';
  reconcile(content, [make('div', {class: 'columns'},
    card('Server', list([['Up since', timeOf(runtime.startTime)], ['For', span(now() - Date.parse(runtime.startTime))],
      ['Configuration', make('span', {class: runtime.reloadConfigSuccess ? '' : 'fault'}, loaded)],
      ['Loaded', timeOf(runtime.lastConfigTime)], ['Keeps samples', runtime.storageRetention],
      ['Repairs of the log', String(runtime.corruptionCount)], ...(runtime.CWD ? [['Folder', runtime.CWD]] : [])])),
    card('Build', list([['Speaks as', 'Prometheus ' + build.version], ['Is', build.revision]])),
    ...alertmanagerCards(alertmanagers))]);
}

export async function showStorage(content) {
  const status = await ask('status/tsdb');
  const {numSeries, numLabelPairs, chunkCount, minTime, maxTime} = status.headStats;
  const isEmpty = minTime > maxTime;
  const counts = (title, heading, entries) => card(title,
    table(['Name', heading], entries.map(({name, value}) => row(name, value.toLocaleString('en')))));
  reconcile(content, [card('In memory', list([['Series', numSeries.toLocaleString('en')], ['Chunks', chunkCount.toLocaleString('en')],
    ['Pairs of labels', numLabelPairs.toLocaleString('en')], ['Oldest sample', isEmpty ? 'none' : formatTime(minTime)],
    ['Newest sample', isEmpty ? 'none' : formatTime(maxTime)]])),
  make('div', {class: 'columns'},
    counts('Metrics with the most series', 'Series', status.seriesCountByMetricName),
    counts('Labels with the most values', 'Values', status.labelValueCountByLabelName),
    counts('Labels that take the most memory', 'Bytes', status.memoryInBytesByLabelName),
    counts('Pairs with the most series', 'Series', status.seriesCountByLabelValuePair))]);
}

export async function showFlags(content) {
  if (content.firstChild) return; // flags change only with a restart
  const flags = Object.entries(await ask('status/flags'));
  const body = make('tbody', {});
  const search = make('input', {type: 'search', placeholder: 'Name or value', 'aria-label': 'Search', oninput: update});
  function update() {
    const matches = flags.filter((pair) => pair.join(' ').toLowerCase().includes(search.value.toLowerCase()));
    fill(body, ...matches.map(([name, value]) => row('--' + name, value)));
  }
  update();
  fill(content, make('div', {class: 'bar'}, search),
    make('div', {class: 'card'}, make('table', {class: 'flags'}, make('thead', {}, make('tr', {}, make('th', {}, 'Flag'), make('th', {}, 'Value'))), body)));
}

export async function showConfiguration(content) {
  const {yaml} = await ask('status/config');
  if (byId('config')?.textContent === yaml) return;
  const copy = make('button', {type: 'button', onclick: async () => {
    try {
      await navigator.clipboard.writeText(yaml);
      byId('notice').textContent = 'The configuration is in the clipboard.';
    } catch {
      byId('notice').textContent = 'This browser lets no page copy: select the text.';
    }
  }}, 'Copy');
  const text = make('pre', {tabindex: '0', id: 'config'});
  text.textContent = yaml;
  fill(content, make('div', {class: 'bar'}, copy), make('div', {class: 'card'}, text));
}
