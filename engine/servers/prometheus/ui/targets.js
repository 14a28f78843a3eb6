// The Targets and Service discovery pages.
import {linkTo, make, quote, reconcile, span} from './page.js';
import {ask} from './api.js';
import {foldable, labelChips, prepare} from './alerting.js';
import {ago, tookText} from './values.js';

const groupByPool = (targets) => targets.reduce((pools, target) =>
  pools.set(target.scrapePool, [...(pools.get(target.scrapePool) || []), target]), new Map());

function targetItem(target) {
  return make('div', {class: 'item'}, make('div', {class: 'what'},
    make('span', {class: 'state ' + target.health}, target.health), ' ', linkTo(target.globalUrl, target.scrapeUrl),
    labelChips(target.labels), target.lastError ? make('p', {class: 'fault'}, target.lastError) : null),
  make('p', {class: 'quiet when'}, ago(target.lastScrape, span) + ', took ' + tookText(target.lastScrapeDuration)
    + '; every ' + target.scrapeInterval));
}

export async function showTargets(content) {
  const {filter, list} = prepare(content,
    [{name: 'up', isOn: true}, {name: 'down', isOn: true}, {name: 'unknown', isOn: true}], showTargets);
  const {activeTargets} = await ask('targets', {state: 'active'});
  for (const health of ['up', 'down', 'unknown'])
    filter.setCount(health, activeTargets.filter((target) => target.health === health).length);
  const matchesFilter = (target) => filter.isOn(target.health) && filter.finds(target.scrapeUrl, target.labels);
  const pools = [...groupByPool(activeTargets)].filter(([, targets]) => targets.some(matchesFilter));
  reconcile(list, pools.map(([pool, targets]) => {
    const up = targets.filter((target) => target.health === 'up').length;
    return make('article', {class: 'card'}, foldable('pool ' + pool, true, [make('b', {}, pool), ' ',
      make('span', {class: up === targets.length ? 'count' : 'state down'}, up + ' of ' + targets.length + ' up')],
    ...targets.filter(matchesFilter).map(targetItem)));
  }), activeTargets.length ? 'No target fits.' : 'No targets yet: they are there some five seconds after a start.');
}

const lines = (labels) => Object.entries(labels).map(([name, value]) => make('div', {}, name + '=' + quote(value)));

export async function showDiscovery(content) {
  const {activeTargets, droppedTargets} = await ask('targets');
  const dropped = droppedTargets.map((target) => ({...target, scrapePool: target.scrapePool || target.discoveredLabels.job}));
  const pools = [...groupByPool([...activeTargets, ...dropped])];
  reconcile(content, pools.map(([pool, targets]) => {
    const active = targets.filter((target) => target.labels).length;
    return make('article', {class: 'card'}, foldable('discovered ' + pool, pools.length < 5, [make('b', {}, pool), ' ',
      make('span', {class: 'count'}, active + ' of ' + targets.length + ' targets are scraped')],
    make('table', {class: 'wide'}, make('thead', {}, make('tr', {}, make('th', {}, 'Discovered'), make('th', {}, 'Scraped as'))),
      make('tbody', {}, ...targets.map((target) => make('tr', {}, make('td', {}, ...lines(target.discoveredLabels)),
        make('td', {}, ...(target.labels ? lines(target.labels) : [make('i', {}, 'dropped by relabelling')]))))))));
  }), 'Nothing is discovered yet.');
}
