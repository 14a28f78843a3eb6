// Line chart of a range query result. The pointer or the arrow keys show values, and dragging zooms in.
import {fill, make, visible} from './page.js';
import {timeTicks, valueTicks} from './axes.js';
import {formatTime, seriesText, shortNumber} from './values.js';

const seriesMax = 500;  // more lines could not be told apart
const legendMax = 30;  // entries shown until the user expands the legend
const colors = 10, dashes = 4;
const height = 320, top = 10, bottom = 24, right = 12;

function makeSvg(name, attributes, text) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
  if (text !== undefined) element.textContent = visible(text);
  return element;
}

/* Returns the CSS classes of series `i`. The dash pattern changes each time the colours repeat, so that lines are
   not distinguished by colour alone. */
const lineClass = (i) => 'line' + i % colors + ' dash' + Math.floor(i / colors) % dashes;

/* Converts a query result to [{name, points: [[time, value, base]]}]. In a stacked chart `base` is the sum of the
   preceding series, otherwise 0. */
function readSeries(result, isStacked) {
  const sums = new Map();
  return result.slice(0, seriesMax).map(({metric, values = []}) => ({
    name: seriesText(metric),
    points: values.map(([time, text]) => {
      const value = Number(text.replace('Inf', 'Infinity'));
      const base = isStacked ? sums.get(time) || 0 : 0;
      if (isStacked && Number.isFinite(value)) sums.set(time, base + value);
      return [time, value, base];
    }).filter(([, value]) => Number.isFinite(value)),
  }));
}

/* Splits `points` into contiguous segments. */
function splitAtGaps(points, step) {
  const segments = [];
  points.forEach((point, i) => {
    if (!i || point[0] - points[i - 1][0] > step * 1.5) segments.push([]);
    segments.at(-1).push(point);
  });
  return segments;
}

/* Replaces the contents of `container` with a chart. `view`: {start, end, step (seconds), isStacked, zoom(start,
   end)} */
export function drawChart(container, result, view) {
  const allSeries = readSeries(result, view.isStacked);
  const hidden = container.hiddenSeries instanceof Set && container.hiddenCount === allSeries.length
    ? container.hiddenSeries : new Set();
  Object.assign(container, {hiddenSeries: hidden, hiddenCount: allSeries.length});
  const visibleSeries = allSeries.filter((series) => !hidden.has(series.name));

  /* Scales */
  let low = Infinity, high = -Infinity;
  for (const {points} of visibleSeries)
    for (const [, value, base] of points) {
      low = Math.min(low, view.isStacked ? Math.min(0, base + value) : value);
      high = Math.max(high, base + value);
    }
  if (low > high) [low, high] = [0, 1];
  if (low === high) [low, high] = [low - Math.max(1, Math.abs(low) * 0.1), high + Math.max(1, Math.abs(high) * 0.1)];
  const padding = (high - low) * 0.04;
  if (!view.isStacked) low = low >= 0 && low < padding ? 0 : low - padding;
  high += padding;
  const width = Math.max(240, container.clientWidth);
  const ticks = valueTicks(low, high, 6);
  const left = 14 + 8 * Math.max(...ticks.map((tick) => shortNumber(tick).length), 1);
  const x = (time) => left + (time - view.start) / (view.end - view.start) * (width - left - right);
  const y = (value) => top + (high - value) / (high - low) * (height - top - bottom);

  /* Grid and lines */
  const svg = makeSvg('svg', {class: 'chart', width, height, viewBox: '0 0 ' + width + ' ' + height, tabindex: '0',
    role: 'img', 'aria-label': 'Chart of ' + visibleSeries.length + ' series. Arrow keys read the values.'});
  for (const tick of ticks) {
    svg.append(makeSvg('line', {class: 'grid', x1: left, x2: width - right, y1: y(tick), y2: y(tick)}));
    svg.append(makeSvg('text', {x: left - 6, y: y(tick) + 4, 'text-anchor': 'end'}, shortNumber(tick)));
  }
  for (const {time, text} of timeTicks(view.start, view.end, Math.max(2, Math.floor((width - left) / 90)))) {
    svg.append(makeSvg('line', {class: 'grid', x1: x(time), x2: x(time), y1: top, y2: height - bottom}));
    const labelX = Math.min(Math.max(x(time), left), width - right - 16);
    svg.append(makeSvg('text', {x: labelX, y: height - 7, 'text-anchor': 'middle'}, text));
  }
  const lines = new Map();
  allSeries.forEach((series, i) => {
    if (hidden.has(series.name)) return;
    const segments = splitAtGaps(series.points, view.step);
    const path = (points, valueOf, first) => points.map((point, k) =>
      (k ? 'L' : first) + x(point[0]).toFixed(1) + ' ' + y(valueOf(point)).toFixed(1)).join('');
    const sum = ([, value, base]) => base + value;
    if (view.isStacked)
      svg.append(makeSvg('path', {class: 'area line' + i % colors, d: segments.map((points) => path(points, sum, 'M')
        + path([...points].reverse(), ([, , base]) => base, 'L') + 'Z').join('')}));
    const line = makeSvg('path', {class: 'line ' + lineClass(i),
      d: segments.map((points) => path(points, sum, 'M') + (points.length === 1 ? 'h0' : '')).join('')});
    lines.set(series.name, line);
    svg.append(line);
  });

  /* Value readout */
  const cursor = makeSvg('line', {class: 'cursor', y1: top, y2: height - bottom, visibility: 'hidden'});
  const dot = makeSvg('circle', {class: 'cursor', r: 4, visibility: 'hidden'});
  const selection = makeSvg('rect', {class: 'selection', y: top, height: height - top - bottom, visibility: 'hidden'});
  svg.append(selection, cursor, dot);
  const readout = make('p', {class: 'reading', role: 'status'});
  const times = [...new Set(visibleSeries.flatMap(({points}) => points.map(([time]) => time)))].sort((a, b) => a - b);
  const keyIndex = {time: times.length - 1, series: 0};
  const emphasize = (name) => {
    for (const [lineName, line] of lines) line.classList.toggle('behind', name !== undefined && lineName !== name);
  };
  /* Returns the values of the visible series at `time`, topmost first. */
  const valuesAt = (time) => visibleSeries.flatMap((series) => {
    const point = series.points.find(([pointTime]) => pointTime === time);
    return point ? [{series, value: point[1], plotted: point[1] + point[2]}] : [];
  }).sort((a, b) => b.plotted - a.plotted);
  function showReadout(time, chosen) {
    const number = allSeries.indexOf(chosen.series);
    for (const [name, value] of [['x1', x(time)], ['x2', x(time)], ['visibility', 'visible']]) cursor.setAttribute(name, value);
    for (const [name, value] of [['cx', x(time)], ['cy', y(chosen.plotted)], ['visibility', 'visible']]) dot.setAttribute(name, value);
    fill(readout, make('b', {}, String(chosen.value)), ' at ' + formatTime(time * 1000) + ' ', swatch(number), ' ' + chosen.series.name);
    emphasize(chosen.series.name);
  }
  function clearReadout() {
    cursor.setAttribute('visibility', 'hidden');
    dot.setAttribute('visibility', 'hidden');
    fill(readout, 'Point at a line to read its values; drag to look closer.');
    emphasize();
  }
  const timeUnder = (event) => view.start
    + (event.clientX - svg.getBoundingClientRect().left - left) / (width - left - right) * (view.end - view.start);

  function showNearestValue(event) {
    if (!times.length) return;
    const pointerTime = timeUnder(event);
    const time = times.reduce((best, next) => Math.abs(next - pointerTime) < Math.abs(best - pointerTime) ? next : best);
    const pointerY = event.clientY - svg.getBoundingClientRect().top;
    const values = valuesAt(time);
    showReadout(time, values.reduce((best, next) =>
      Math.abs(y(next.plotted) - pointerY) < Math.abs(y(best.plotted) - pointerY) ? next : best));
  }

  let dragFrom = null;
  svg.addEventListener('pointermove', (event) => {
    showNearestValue(event);
    if (dragFrom === null) return;
    const [a, b] = [dragFrom, timeUnder(event)].map((time) => Math.min(Math.max(x(time), left), width - right)).sort((c, d) => c - d);
    for (const [name, value] of [['x', a], ['width', b - a], ['visibility', 'visible']]) selection.setAttribute(name, value);
  });
  svg.addEventListener('pointerleave', clearReadout);
  svg.addEventListener('pointerdown', (event) => {
    showNearestValue(event);
    dragFrom = timeUnder(event);
    svg.setPointerCapture(event.pointerId);
  });
  svg.addEventListener('pointerup', (event) => {
    const [from, until] = [dragFrom, timeUnder(event)].sort((a, b) => a - b);
    dragFrom = null;
    selection.setAttribute('visibility', 'hidden');
    if (x(until) - x(from) > 8) view.zoom(Math.max(from, view.start), Math.min(until, view.end));
  });
  svg.addEventListener('keydown', (event) => {
    const step = {ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1]}[event.key];
    if (!step || !times.length) return;
    event.preventDefault();
    if (cursor.getAttribute('visibility') === 'visible')
      keyIndex.time = Math.min(Math.max(keyIndex.time + step[0], 0), times.length - 1);
    const values = valuesAt(times[keyIndex.time]);
    keyIndex.series = Math.min(Math.max(keyIndex.series + step[1], 0), values.length - 1);
    showReadout(times[keyIndex.time], values[keyIndex.series]);
  });
  svg.addEventListener('blur', clearReadout);
  clearReadout();

  /* Legend: a click isolates a series or restores all of them. Ctrl+click toggles one series. */
  const swatch = (i) => {
    const key = makeSvg('svg', {class: 'swatch', width: 22, height: 10, 'aria-hidden': 'true'});
    key.append(makeSvg('path', {class: 'line ' + lineClass(i), d: 'M1 5h20'}));
    return key;
  };
  const redraw = () => drawChart(container, result, view);
  function onLegendClick(name, isToggle) {
    const isIsolated = !hidden.has(name) && hidden.size === new Set(allSeries.map((series) => series.name)).size - 1;
    if (isToggle) {
      if (!hidden.delete(name)) hidden.add(name);
    } else {
      hidden.clear();
      if (!isIsolated) for (const series of allSeries) if (series.name !== name) hidden.add(series.name);
    }
    redraw();
  }
  const entry = (series, i) => make('li', {}, make('button', {type: 'button', class: 'chip', 'data-key': series.name,
    'aria-pressed': String(!hidden.has(series.name)), title: 'Show this one alone, or all again; with Ctrl: show or hide it',
    onclick: (event) => onLegendClick(series.name, event.ctrlKey || event.metaKey),
    onpointerenter: () => emphasize(series.name), onpointerleave: () => emphasize(),
    onfocus: () => emphasize(series.name), onblur: () => emphasize()}, swatch(i), ' ' + series.name));
  const namedSeries = container.isLegendExpanded ? allSeries : allSeries.slice(0, legendMax);
  const legend = make('ul', {class: 'chips legend'}, ...namedSeries.map(entry));
  const expandButton = namedSeries.length < allSeries.length ? make('button', {type: 'button', onclick: () => {
    container.isLegendExpanded = true;
    redraw();
  }}, 'Name all ' + allSeries.length) : null;
  const truncationNote = result.length > seriesMax
    ? make('p', {class: 'quiet'}, seriesMax + ' of ' + result.length + ' series are drawn.') : null;
  const focusedName = container.contains(document.activeElement) && document.activeElement.dataset.key;
  fill(container, ...[svg, readout, truncationNote, legend, expandButton].filter(Boolean));
  [...legend.querySelectorAll('button')].find(({dataset}) => dataset.key === focusedName)?.focus({preventScroll: true});
}
