// Entry point of the Prometheus web UI: selects the page by its URL and refreshes it. The pages use only API v1.
import {attempt, byId, make, visible} from './page.js';
import {ask} from './api.js';
import {showAlerts, showRules} from './alerting.js';
import {showQueries} from './panel.js';
import {showAlertmanagers, showConfiguration, showFlags, showServer, showStorage} from './status.js';
import {showDiscovery, showTargets} from './targets.js';

const refreshMilliseconds = 5000;

/* Pages by last path segment, as named in Prometheus 2.x and 3.x. Only pages with `isLive` are refreshed. */
const pages = {
  graph: {title: 'Query', show: showQueries},
  alerts: {title: 'Alerts', show: showAlerts, isLive: true},
  rules: {title: 'Rules', show: showRules, isLive: true},
  targets: {title: 'Targets', show: showTargets, isLive: true},
  status: {title: 'Server', show: showServer, isLive: true, isStatus: true},
  'tsdb-status': {title: 'Storage', show: showStorage, isLive: true, isStatus: true},
  'service-discovery': {title: 'Service discovery', show: showDiscovery, isLive: true, isStatus: true},
  'alertmanager-discovery': {title: 'Alertmanagers', show: showAlertmanagers, isLive: true, isStatus: true},
  flags: {title: 'Flags', show: showFlags, isStatus: true},
  config: {title: 'Configuration', show: showConfiguration, isLive: true, isStatus: true},
};
const aliases = {query: 'graph'};

const lastSegment = location.pathname.split('/').pop();
const name = aliases[lastSegment] || lastSegment;
const page = pages[name] || pages.graph;

/* Shows the host, the number of firing alerts, and the external labels, which identify a replica of an HA pair. */
async function updateHeader() {
  const [{yaml}, {alerts}, {version}] =
    await Promise.all([ask('status/config'), ask('alerts'), ask('status/buildinfo')]);
  byId('spoken').textContent = version;
  const block = /^ {2}external_labels:\n((?: {4}.*\n)+)/m.exec(yaml);
  const labels = block ? block[1].trimEnd().split('\n').map((line) => line.trim().replace(': ', '=')) : [];
  byId('node').textContent = visible([location.host, ...labels].join(' · '));
  byId('alert-count').textContent = alerts.filter(({state}) => state === 'firing').length || '';
}

for (const link of document.querySelectorAll('nav a')) {
  const href = link.getAttribute('href');
  if (href === name || (href === 'status' && page.isStatus && link.closest('header')))
    link.setAttribute('aria-current', 'page');
}
byId('status-pages').hidden = !page.isStatus;
document.title = page.title + ' · Prometheus ' + location.host;

const main = byId('main');
main.setAttribute('aria-label', page.title);
const content = make('div', {});
main.replaceChildren(content);

let isBusy = false;
async function refresh(isFirst) {
  // Don't re-render while text is selected: the user may be about to copy it.
  if (isBusy || (!isFirst && (document.hidden || String(getSelection())))) return;
  isBusy = true;
  await attempt(() => Promise.all([updateHeader(), isFirst || page.isLive ? page.show(content) : null]));
  isBusy = false;
}
refresh(true);
setInterval(() => refresh(false), refreshMilliseconds);
