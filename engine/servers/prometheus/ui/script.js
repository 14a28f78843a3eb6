// Entry point of the Prometheus web UI: selects the page by its URL and refreshes it. The pages use only API v1.
import {byId, follow, make, setText} from './page.js';
import {ask} from './api.js';
import {showAlerts, showRules} from './alerting.js';
import {showQueries} from './panel.js';
import {showAlertmanagers, showConfiguration, showFlags, showServer, showStorage} from './status.js';
import {showDiscovery, showTargets} from './targets.js';

/* Pages by last path segment, as named in Prometheus 2.x and 3.x. Each `show` is called for every refresh. */
const pages = {
  graph: {title: 'Query', show: showQueries},
  alerts: {title: 'Alerts', show: showAlerts},
  rules: {title: 'Rules', show: showRules},
  targets: {title: 'Targets', show: showTargets},
  status: {title: 'Server', show: showServer, isStatus: true},
  'tsdb-status': {title: 'Storage', show: showStorage, isStatus: true},
  'service-discovery': {title: 'Service discovery', show: showDiscovery, isStatus: true},
  'alertmanager-discovery': {title: 'Alertmanagers', show: showAlertmanagers, isStatus: true},
  flags: {title: 'Flags', show: showFlags, isStatus: true},
  config: {title: 'Configuration', show: showConfiguration, isStatus: true},
};
const aliases = {query: 'graph'};

const lastSegment = location.pathname.split('/').pop();
const name = aliases[lastSegment] || lastSegment;
const page = pages[name] || pages.graph;

/* Shows the host, the number of firing alerts, and the external labels, which identify a replica of an HA pair. */
async function updateHeader() {
  const [{yaml}, {alerts}, {version}] =
    await Promise.all([ask('status/config'), ask('alerts'), ask('status/buildinfo')]);
  setText(byId('spoken'), version);
  const block = /^ {2}external_labels:\n((?: {4}.*\n)+)/m.exec(yaml);
  const labels = block ? block[1].trimEnd().split('\n').map((line) => line.trim().replace(': ', '=')) : [];
  setText(byId('node'), [location.host, ...labels].join(' · '));
  byId('alert-count').textContent = alerts.filter(({state}) => state === 'firing').length || '';
}

for (const link of document.querySelectorAll('.views a')) {
  const href = link.getAttribute('href');
  if (href === name || (href === 'status' && page.isStatus && link.closest('#pages')))
    link.setAttribute('aria-current', 'page');
}
byId('status-pages').hidden = !page.isStatus;
document.title = page.title + ' · ' + document.title;

const main = byId('main');
main.setAttribute('aria-label', page.title);
const content = make('div', {});
main.replaceChildren(content);

follow(() => Promise.all([updateHeader(), page.show(content)]));
