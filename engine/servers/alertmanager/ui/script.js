// The page of one Alertmanager. Talks to its API v2 and to nothing else. Everything that comes from there is foreign:
// it reaches the page as text alone (textContent), never as markup.
import {byId, follow, linkTo, listItems, make, now, quote, reconcile, request, setText, span, timeElement, updateLab,
  utcTime} from './lib/page.js';

/* Rejects with the server's message. The error has a `status` if the server has answered. */
async function call(method, path, body) {
  const response = await request('api/v2/' + path,
    {method, ...(body && {headers: {'Content-Type': 'application/json'}, body: JSON.stringify(body)})});
  const text = await response.text();
  let value = null;
  try {
    value = text ? JSON.parse(text) : null;
  } catch {
    value = text;
  }
  if (response.ok) return value;
  const message = typeof value === 'string' ? value : value && value.message;
  throw Object.assign(new Error(message || response.status + ' ' + response.statusText), {status: response.status});
}

const unitSeconds = {s: 1, m: 60, h: 3600, d: 86400, w: 604800};
function parseDuration(text) {
  let seconds = 0;
  for (const [, count, unit] of text.matchAll(/([0-9]+)([smhdw])/g)) seconds += Number(count) * unitSeconds[unit];
  return seconds * 1000;
}

/* Matchers */
const operators = ['=', '!=', '=~', '!~'];
const operatorOf = (matcher) => operators[(matcher.isEqual === false ? 1 : 0) + (matcher.isRegex ? 2 : 0)];
/* A name that would be read as something else stands in quotes. */
const nameText = (name) => /^[^\s{}!=~,\\"'`]+$/.test(name) ? name : quote(name);
const matcherText = (matcher) => nameText(matcher.name) + operatorOf(matcher) + quote(matcher.value);

/* One filter parameter a matcher: commas outside of quotes part them. */
function splitMatchers(text) {
  const parts = [];
  let part = '', isQuoted = false;
  for (let i = 0; i < text.length; ++i) {
    const c = text[i];
    if (isQuoted && c === '\\') {
      part += c + (text[++i] || '');
    } else if (c === ',' && !isQuoted) {
      parts.push(part);
      part = '';
    } else {
      if (c === '"') isQuoted = !isQuoted;
      part += c;
    }
  }
  parts.push(part);
  return parts.map((one) => one.trim()).filter((one) => one !== '');
}

const unquote = (text) => !/^".*"$/s.test(text) ? text
  : text.slice(1, -1).replace(/\\(.)/gs, (all, one) => one === 'n' ? '\n' : one === '"' || one === '\\' ? one : all);

/* What matcherText() wrote; null for what is none. */
function parseMatcher(text) {
  const parts = /^\s*("(?:[^"\\]|\\.)*"|[^\s=!~"]+)\s*(=~|!=|!~|=)\s*(.*?)\s*$/s.exec(text);
  return parts && {name: unquote(parts[1]), value: unquote(parts[3]), isRegex: parts[2].endsWith('~'),
    isEqual: !parts[2].startsWith('!')};
}

/* State of the page */
let filter = {text: '', receiver: '', silenced: false, inhibited: false, muted: false};
let wantedSilence = ''; // that an address names, until it is shown
let silenceToExpire = ''; // whose button has been pressed once

/* Alerts */
function labelChips(labels, addsToFilter) {
  return make('ul', {class: 'chips'}, ...Object.entries(labels).map(([name, value]) => {
    const text = nameText(name) + '=' + quote(value);
    if (!addsToFilter) return make('li', {}, make('span', {class: 'chip'}, text));
    const title = 'Show only alerts with ' + text;
    return make('li', {}, make('button', {type: 'button', class: 'chip', title, 'data-key': 'chip ' + text,
      onclick: () => addToFilter(text)}, text));
  }));
}

function addToFilter(text) {
  const parts = splitMatchers(byId('filter-text').value);
  if (!parts.includes(text)) parts.push(text);
  byId('filter-text').value = parts.join(', ');
  applyFilter();
}

const notesOf = (annotations) => Object.entries(annotations || {}).map(([name, value]) =>
  make('p', {class: 'note'}, make('b', {}, name + ': '), value));

function alertItem(alert, key) {
  const {state, silencedBy, inhibitedBy, mutedBy} = alert.status;
  const since = 'since ' + span(now() - Date.parse(alert.startsAt));
  const why = [];
  if (silencedBy.length) why.push('silenced by ' + silencedBy.join(', '));
  if (inhibitedBy.length) why.push('inhibited by ' + inhibitedBy.join(', '));
  if (mutedBy && mutedBy.length) why.push('muted by the time interval ' + mutedBy.join(', '));
  return make('div', {class: 'item', 'data-key': key},
    make('div', {class: 'what'},
      make('span', {class: 'state ' + state}, state), ' ',
      make('span', {class: 'quiet', title: alert.startsAt}, since),
      why.length ? make('p', {class: 'quiet'}, why.join('; ')) : null,
      labelChips(alert.labels, true), ...notesOf(alert.annotations), sourceLink(alert.generatorURL)),
    make('p', {class: 'actions'}, make('button', {type: 'button', 'data-key': 'silence ' + key,
      onclick: () => goToForm(matchersOf(alert.labels))}, 'Silence')));
}

const sourceLink = (url) => url ? make('p', {class: 'quiet'}, linkTo(url, 'source', 'source: ' + url)) : null;

const matchersOf = (labels) =>
  Object.entries(labels).map(([name, value]) => ({name, value, isRegex: false, isEqual: true}));

function groupCard(group) {
  const labels = Object.entries(group.labels).map(([name, value]) => nameText(name) + '=' + quote(value)).join(', ');
  const count = group.alerts.length === 1 ? '1 alert' : group.alerts.length + ' alerts';
  return make('article', {class: 'card', 'data-key': group.receiver.name + labels},
    make('h2', {}, labels || 'Not grouped'),
    make('p', {class: 'quiet'}, count + ' for receiver ' + group.receiver.name),
    ...group.alerts.map((alert) => alertItem(alert, group.receiver.name + alert.fingerprint)));
}

async function showAlerts() {
  const query = new URLSearchParams();
  query.set('silenced', filter.silenced);
  query.set('inhibited', filter.inhibited);
  query.set('muted', filter.muted);
  query.set('active', 'true');
  for (const one of splitMatchers(filter.text)) query.append('filter', one);
  if (filter.receiver) query.set('receiver', escapeRegex(filter.receiver));
  let groups = [], filterError = '';
  try {
    groups = await call('GET', 'alerts/groups?' + query);
  } catch (error) {
    if (error.status !== 400) throw error;
    filterError = error.message;
  }
  showFieldError(byId('filter-text'), filterError);
  const prints = new Set(groups.flatMap((group) => group.alerts.map((alert) => alert.fingerprint)));
  byId('alert-count').textContent = prints.size;
  reconcile(byId('groups'), groups.map(groupCard), 'No alerts to show.');
}

/* Shows `text` in the element after `input`. Returns true if there is an error. */
function showFieldError(input, text) {
  setText(input.nextElementSibling, text);
  input.setAttribute('aria-invalid', Boolean(text));
  return Boolean(text);
}

const escapeRegex = (text) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

function applyFilter() {
  filter = {text: byId('filter-text').value, receiver: byId('filter-receiver').value,
    silenced: byId('filter-silenced').checked, inhibited: byId('filter-inhibited').checked,
    muted: byId('filter-muted').checked};
  refresh();
}

/* Silences */
function silenceItem(silence) {
  const state = silence.status.state;
  const until = state === 'expired' ? span(now() - Date.parse(silence.endsAt)) + ' ago'
    : state === 'pending' ? 'starts in ' + span(Date.parse(silence.startsAt) - now())
    : span(Date.parse(silence.endsAt) - now()) + ' left';
  const matchers = make('ul', {class: 'chips'}, ...silence.matchers.map((matcher) =>
    make('li', {}, make('span', {class: 'chip'}, matcherText(matcher)))));
  const again = make('button', {type: 'button', 'data-key': 'again ' + silence.id,
    onclick: () => goToForm(silence.matchers, silence.comment, silence.annotations)}, 'Create again');
  const end = make('button', {type: 'button', 'data-key': 'expire ' + silence.id, 'data-expire': silence.id,
    onclick: (event) => expireSilence(silence.id, event.currentTarget), onblur: () => { silenceToExpire = ''; }},
  silenceToExpire === silence.id ? 'Expire now?' : 'Expire');
  return make('article', {class: 'card silence', 'data-key': silence.id, 'data-silence': silence.id, tabindex: '-1'},
    make('div', {class: 'item'},
      make('div', {class: 'what'},
        make('span', {class: 'state ' + state}, state), ' ', make('span', {class: 'quiet'}, until),
        matchers,
        make('p', {class: 'note'}, silence.comment), ...notesOf(silence.annotations),
        make('p', {class: 'quiet'}, 'by ' + silence.createdBy + ', ', timeElement(silence.startsAt), ' to ',
          timeElement(silence.endsAt)),
        make('p', {class: 'quiet'}, silence.id)),
      make('p', {class: 'actions'}, state === 'expired' ? again : end)));
}

async function showSilences() {
  const silences = await call('GET', 'silences');
  byId('silence-count').textContent = silences.filter((one) => one.status.state === 'active').length;
  if (wantedSilence) byId('silence-state').value = '';
  const wanted = byId('silence-state').value;
  const list = silences.filter(({status}) => !wanted || status.state === wanted);
  reconcile(byId('silence-list'), list.map(silenceItem), 'No silences to show.');
  if (!wantedSilence) return;
  const card = [...byId('silence-list').children].find((one) => one.dataset.silence === wantedSilence);
  if (card) card.focus();
  else setText(byId('notice'), 'This node knows no silence ' + wantedSilence + '.');
  wantedSilence = '';
}

/* The first press asks, the second does it. */
async function expireSilence(id, button) {
  if (silenceToExpire !== id) {
    silenceToExpire = id;
    button.textContent = 'Expire now?';
    return;
  }
  silenceToExpire = '';
  byId('new-silence').focus({preventScroll: true}); // by the time the request returns, the user may be typing elsewhere
  const outcome = await call('DELETE', 'silence/' + encodeURIComponent(id))
    .then(() => 'has expired.', (error) => 'was not expired. ' + error.message);
  setText(byId('notice'), 'Silence ' + id + ' ' + outcome);
  refresh();
}

/* The form */
function addMatcher(matcher) {
  const row = make('div', {class: 'matcher'},
    make('label', {}, 'Label', make('input', {class: 'name', spellcheck: 'false', value: matcher.name}),
      make('span', {class: 'error', role: 'alert'})),
    make('label', {class: 'operator'}, 'Is', make('select', {class: 'operator'},
      ...operators.map((one) => make('option', one === operatorOf(matcher) ? {selected: ''} : {}, one)))),
    make('label', {}, 'Value', make('input', {class: 'value', spellcheck: 'false', value: matcher.value})),
    make('button', {type: 'button', 'aria-label': 'Remove this matcher', onclick: () => {
      row.remove();
      if (!byId('matchers').children.length) addMatcher({name: '', value: ''});
      byId('add-matcher').focus();
      preview();
    }}, 'Remove'));
  byId('matchers').append(row);
  return row;
}

function readMatchers() {
  return [...byId('matchers').children].map((row) => {
    const operator = row.querySelector('select').value;
    return {name: row.querySelector('.name').value.trim(), value: row.querySelector('.value').value,
      isRegex: operator.endsWith('~'), isEqual: !operator.startsWith('!')};
  });
}

let formAnnotations = {}; // go with a silence that is created again

/* The form has an address of its own, so that Back closes it and a reload opens it again. */
function goToForm(matchers, comment = '', annotations = {}) {
  history.pushState(null, '', '#/silences/new?' + new URLSearchParams({filter: matchers.map(matcherText).join(), comment}));
  openAddress();
  formAnnotations = annotations;
}

function openForm(matchers, comment) {
  formAnnotations = {};
  byId('matchers').replaceChildren();
  for (const matcher of matchers.length ? matchers : [{name: '', value: ''}]) addMatcher(matcher);
  byId('silence-comment').value = comment;
  for (const input of byId('silence-form').querySelectorAll('.fields input')) showFieldError(input, '');
  setText(byId('form-error'), '');
  const first = matchers.length ? byId('silence-author') : byId('matchers').querySelector('input');
  first.focus();
  first.scrollIntoView({block: 'center'});
  preview();
}

function closeForm() {
  history.replaceState(null, '', '#/silences');
  openAddress();
  byId('new-silence').focus();
}

/* How many alerts the matchers of the form fit. */
let previewNumber = 0;
async function preview() {
  const number = ++previewNumber;
  const matchers = readMatchers().filter((one) => one.name);
  let text = '', problem = '';
  if (matchers.length) {
    const query = new URLSearchParams();
    for (const matcher of matchers) query.append('filter', matcherText(matcher));
    try {
      const alerts = await call('GET', 'alerts?' + query);
      text = alerts.length === 1 ? 'Fits 1 alert now.' : 'Fits ' + alerts.length + ' alerts now.';
    } catch (error) {
      problem = error.message;
    }
  }
  if (number !== previewNumber) return;
  setText(byId('preview'), text);
  setText(byId('matchers-error'), problem);
}

function durationError(text) {
  const weeksMax = 5200;
  if (!/^([0-9]+[smhdw])+$/.test(text)) return 'Write a duration such as 2h or 1h30m. The units are s, m, h, d and w.';
  const duration = parseDuration(text);
  return duration > 0 && duration <= weeksMax * unitSeconds.w * 1000 ? '' : 'Use a duration from 1s to ' + weeksMax + 'w.';
}

/* Shows an error beside each field that has one, and moves the focus to the first. Returns true if there is none. */
function validateForm() {
  const required = (input, text) => [input, input.value.trim() ? '' : text];
  const invalid = [
    ...[...byId('matchers').querySelectorAll('.name')].map((input) => required(input, 'Name a label.')),
    [byId('silence-duration'), durationError(byId('silence-duration').value.trim())],
    required(byId('silence-author'), 'Write your name.'),
    required(byId('silence-comment'), 'Write why this silence is needed.'),
  ].filter(([input, text]) => showFieldError(input, text));
  if (invalid.length) invalid[0][0].focus();
  return !invalid.length;
}

/* The button stays disabled until the node has answered, however long that takes, so no silence is created twice. */
async function createSilence() {
  const button = byId('create-silence');
  if (button.disabled || !validateForm()) return;
  const silence = {matchers: readMatchers(), createdBy: byId('silence-author').value, comment: byId('silence-comment').value};
  if (Object.keys(formAnnotations).length) silence.annotations = formAnnotations;
  const duration = parseDuration(byId('silence-duration').value);
  Object.assign(button, {disabled: true, textContent: 'Waiting for the node…'});
  setText(byId('form-error'), '');
  try {
    await updateLab();
    const {silenceID} = await call('POST', 'silences',
      {...silence, startsAt: new Date(now()).toISOString(), endsAt: new Date(now() + duration).toISOString()});
    closeForm();
    setText(byId('notice'), 'Silence ' + silenceID + ' was created.');
    refresh();
  } catch (error) {
    const place = byId(error.status === 400 ? 'matchers-error' : 'form-error'); // the other fields were validated
    setText(place, error.message);
    place.scrollIntoView({block: 'nearest'});
  }
  Object.assign(button, {disabled: false, textContent: 'Create'});
}

/* Status */
async function showStatus() {
  const [status, receivers] = await Promise.all([call('GET', 'status'), call('GET', 'receivers')]);
  const {cluster, versionInfo: version} = status;
  setText(byId('node'), cluster.status === 'disabled' ? 'not clustered'
    : 'cluster ' + cluster.status + ', ' + cluster.peers.length + (cluster.peers.length === 1 ? ' member' : ' members'));
  setText(byId('spoken'), version.version);
  fillReceivers(receivers);
  reconcile(byId('version'), listItems([['Speaks as', 'Alertmanager ' + version.version], ['Is', version.revision],
    ['Up since', utcTime(status.uptime)]]));
  reconcile(byId('cluster'), listItems([['Status', cluster.status], ...(cluster.name ? [['Name', cluster.name]] : [])]));
  reconcile(byId('peers'), cluster.peers.length ? [make('table', {},
    make('thead', {}, make('tr', {}, make('th', {}, 'Member'), make('th', {}, 'Address'))),
    make('tbody', {}, ...cluster.peers.map((peer) =>
      make('tr', {}, make('td', {}, peer.name), make('td', {}, peer.address)))))] : []);
  reconcile(byId('receivers'), receivers.map(({name, labels}) => {
    const {name: own, ...others} = labels || {};
    return make('li', {}, name, Object.keys(others).length ? labelChips(others, false) : null);
  }));
  setText(byId('config'), status.config.original);
}

function fillReceivers(receivers) {
  const select = byId('filter-receiver');
  reconcile(select, [make('option', {value: ''}, 'all'), ...receivers.map(({name}) => make('option', {value: name}, name))]);
  const chosen = receivers.some(({name}) => name === filter.receiver) ? filter.receiver : '';
  if (select.value !== chosen) select.value = chosen;
}

/* Shows the view that the address names. The addresses are those of the original's page, which notifications carry:
   #/alerts?receiver=…&filter={…}, #/silences/new?filter={…}, #/silences/ID. */
function openAddress() {
  const [path, query] = location.hash.replace(/^#\/?/, '').split(/\?(.*)/s);
  const [view, what] = path.split('/');
  const parameters = new URLSearchParams(query || '');
  const text = (parameters.get('filter') || '').trim().replace(/^\{(.*)\}$/s, '$1');
  const isForm = view === 'silences' && what === 'new';
  show(['silences', 'status'].includes(view) ? view : 'alerts');
  setText(byId('notice'), '');
  byId('silence-form').hidden = !isForm;
  if (isForm) openForm(splitMatchers(text).map(parseMatcher).filter((one) => one), parameters.get('comment') || '');
  else if (view === 'silences' && what) wantedSilence = new URLSearchParams('id=' + what).get('id');
  if (view === 'alerts' && query) {
    const isOn = (name) => parameters.get(name) === 'true';
    // A receiver's name comes as an expression: web\.hook.
    filter = {text, receiver: (parameters.get('receiver') || '').replace(/\\(.)/g, '$1'), silenced: isOn('silenced'),
      inhibited: isOn('inhibited'), muted: isOn('muted')};
    byId('filter-text').value = text;
    for (const name of ['silenced', 'inhibited', 'muted']) byId('filter-' + name).checked = filter[name];
  }
}

function show(name) {
  for (const section of document.querySelectorAll('[data-section]')) section.hidden = section.dataset.section !== name;
  for (const link of document.querySelectorAll('[data-view]')) {
    if (link.dataset.view === name) link.setAttribute('aria-current', 'page');
    else link.removeAttribute('aria-current');
  }
}

openAddress();
const refresh = follow(() => Promise.all([showStatus(), showAlerts(), showSilences()]));

byId('filter').addEventListener('submit', (event) => {
  event.preventDefault();
  applyFilter();
});
for (const id of ['filter-receiver', 'filter-silenced', 'filter-inhibited', 'filter-muted'])
  byId(id).addEventListener('change', applyFilter);
byId('silence-state').addEventListener('change', refresh);
byId('new-silence').addEventListener('click', () => goToForm([]));
byId('cancel-silence').addEventListener('click', closeForm);
byId('add-matcher').addEventListener('click', () => addMatcher({name: '', value: ''}).querySelector('input').focus());
byId('matchers').addEventListener('input', preview);
byId('silence-form').addEventListener('submit', (event) => {
  event.preventDefault();
  createSilence();
});
document.addEventListener('keydown', (event) => {
  if (event.key === 'Escape' && !byId('silence-form').hidden) closeForm();
});
addEventListener('hashchange', () => {
  openAddress();
  refresh();
});
