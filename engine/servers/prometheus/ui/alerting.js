// The Alerts and Rules pages, and the list components that they share with targets.js.
import {make, now, quote, reconcile, span} from './page.js';
import {ask} from './api.js';
import {ago, formatSpan, formatTime, queryAddress, tookText} from './values.js';

/* The open state of each <details> element by key, so that it survives re-rendering. */
const openStates = new Map();
export function foldable(key, isOpen, summary, ...content) {
  const details = make('details', {'data-key': key, ontoggle: () => openStates.set(key, details.open)},
    make('summary', {}, ...summary), ...content);
  details.open = openStates.has(key) ? openStates.get(key) : isOpen;
  return details;
}

export const labelChips = (labels) => make('ul', {class: 'chips'}, ...Object.entries(labels).map(([name, value]) =>
  make('li', {}, make('span', {class: 'chip'}, name + '=' + quote(value)))));

const annotationItems = (annotations) => Object.entries(annotations).map(([name, value]) =>
  make('p', {class: 'note'}, make('b', {}, name + ': '), value));

const expression = (query) => make('p', {class: 'expression'}, make('a', {href: queryAddress(query)}, query));

const errorElement = ({lastError}) => lastError ? make('p', {class: 'fault'}, lastError) : null;

/* Creates a filter bar with checkboxes and a search field. Calls `update` when either changes. */
export function makeFilter(boxes, update) {
  const fields = boxes.map(({name, isOn}) => {
    const box = make('input', {type: 'checkbox', value: name, onchange: update});
    box.checked = isOn;
    return {name, box, count: make('span', {class: 'count'})};
  });
  const search = make('input', {type: 'search', placeholder: 'Name or label', 'aria-label': 'Search', oninput: update});
  return {
    element: make('div', {class: 'bar'}, ...fields.map(({name, box, count}) =>
      make('label', {class: 'check'}, box, name + ' ', count)), make('span', {class: 'grow'}), search),
    isOn: (name) => fields.find((field) => field.name === name).box.checked,
    setCount: (name, count) => { fields.find((field) => field.name === name).count.textContent = count; },
    finds: (...values) => JSON.stringify(values).toLowerCase().includes(JSON.stringify(search.value.toLowerCase()).slice(1, -1)),
  };
}

/* Returns the {filter, list} of `content`, creating them on the first call. */
export function prepare(content, boxes, update) {
  if (!content.parts) {
    const filter = makeFilter(boxes, () => update(content));
    const list = make('div', {});
    content.replaceChildren(filter.element, list);
    content.parts = {filter, list};
  }
  return content.parts;
}

function activeAlert(alert) {
  return make('div', {class: 'item'}, make('div', {class: 'what'},
    make('span', {class: 'state ' + alert.state}, alert.state), ' ',
    make('span', {class: 'quiet', title: alert.activeAt}, 'since ' + formatTime(Date.parse(alert.activeAt)) + ' ('
      + span(now() - Date.parse(alert.activeAt)) + '), value ' + Number(alert.value.replace('Inf', 'Infinity'))),
    labelChips(alert.labels), ...annotationItems(alert.annotations)));
}

function alertingRule(rule, key) {
  const count = rule.alerts.length;
  return foldable(key, count > 0 && count <= 10, [make('span', {class: 'state ' + rule.state}, rule.state), ' ',
    make('b', {}, rule.name), ' ', make('span', {class: 'count'}, count ? String(count) : '')],
  expression(rule.query),
  make('p', {class: 'quiet'}, 'fires ' + (rule.duration ? 'after ' + formatSpan(rule.duration) : 'at once')
    + (rule.keepFiringFor ? ', and goes on for ' + formatSpan(rule.keepFiringFor) : '')),
  Object.keys(rule.labels).length ? labelChips(rule.labels) : null, errorElement(rule), ...rule.alerts.map(activeAlert));
}

export async function showAlerts(content) {
  const {filter, list} = prepare(content,
    [{name: 'firing', isOn: true}, {name: 'pending', isOn: true}, {name: 'inactive', isOn: true}], showAlerts);
  const {groups} = await ask('rules', {type: 'alert'});
  const rules = groups.flatMap((group) => group.rules);
  for (const state of ['firing', 'pending', 'inactive'])
    filter.setCount(state, rules.filter((rule) => rule.state === state).length);
  const shown = groups.map((group) => ({...group, rules: group.rules.filter((rule) =>
    filter.isOn(rule.state) && filter.finds(rule.name, rule.labels, rule.alerts.map(({labels}) => labels)))}))
    .filter((group) => group.rules.length);
  reconcile(list, shown.map((group) => make('article', {class: 'card'},
    make('h2', {}, group.name), make('p', {class: 'quiet path'}, group.file),
    ...group.rules.map((rule, i) => alertingRule(rule, [group.file, group.name, rule.name, i].join(' '))))),
  rules.length ? 'No alerting rule fits.' : 'No alerting rules are loaded.');
}

function ruleItem(rule) {
  const health = {ok: 'ok', err: 'failed', unknown: 'not evaluated yet'}[rule.health] || rule.health;
  return make('div', {class: 'item'}, make('div', {class: 'what'},
    make('span', {class: 'state ' + rule.health}, health), ' ', make('b', {}, rule.name),
    make('span', {class: 'quiet'}, rule.type === 'alerting' ? ' alert' : ' recorded'),
    expression(rule.query), rule.duration ? make('p', {class: 'quiet'}, 'for ' + formatSpan(rule.duration)) : null,
    rule.labels && Object.keys(rule.labels).length ? labelChips(rule.labels) : null,
    ...annotationItems(rule.annotations || {}), errorElement(rule)),
  make('p', {class: 'quiet when'}, ago(rule.lastEvaluation, span) + ', took ' + tookText(rule.evaluationTime)));
}

export async function showRules(content) {
  const {filter, list} = prepare(content, [{name: 'only failed', isOn: false}], showRules);
  const {groups} = await ask('rules');
  const isFailed = (rule) => rule.health === 'err';
  filter.setCount('only failed', groups.flatMap((group) => group.rules).filter(isFailed).length);
  const shown = groups.map((group) => ({...group, rules: group.rules.filter((rule) =>
    (!filter.isOn('only failed') || isFailed(rule)) && filter.finds(group.name, rule.name, rule.query, rule.labels || {}))}))
    .filter((group) => group.rules.length);
  reconcile(list, shown.map((group) => make('article', {class: 'card'},
    make('h2', {}, group.name), make('p', {class: 'quiet path'}, group.file),
    make('p', {class: 'quiet'}, 'every ' + formatSpan(group.interval) + '; last ' + ago(group.lastEvaluation, span)
      + ', took ' + tookText(group.evaluationTime)),
    ...group.rules.map(ruleItem))), groups.length ? 'No rule fits.' : 'No rules are loaded.');
}
