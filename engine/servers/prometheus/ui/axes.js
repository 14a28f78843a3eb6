// Computes the tick positions of a chart's axes.
import {formatTime} from './values.js';

/* Returns about `count` round values between `low` and `high`. */
export function valueTicks(low, high, count) {
  const minStep = (high - low) / Math.max(1, count);
  const power = 10 ** Math.floor(Math.log10(minStep));
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((size) => size >= minStep) || minStep;
  const ticks = [];
  for (let i = Math.ceil(low / step); i * step <= high + step * 1e-9 && ticks.length < 50; ++i)
    ticks.push(Number((i * step).toPrecision(12)));
  return ticks;
}

const timeSteps = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200, 86400, 172800, 604800,
  1209600, 2419200, 7776000, 31536000];

/* Returns round times between `start` and `end` (in seconds) as {time, text}. The text is the time of day, or the
   date at midnight. */
export function timeTicks(start, end, count) {
  const minStep = (end - start) / Math.max(1, count);
  const step = timeSteps.find((size) => size >= minStep) || Math.ceil(minStep / 31536000) * 31536000;
  // Align the ticks to midnight in the selected time zone.
  const utcOffset = (Date.parse(formatTime(start * 1000).replace(' ', 'T') + 'Z') - Math.floor(start) * 1000) / 1000;
  const ticks = [];
  for (let time = Math.ceil((start + utcOffset) / step) * step - utcOffset; time <= end; time += step) {
    const text = formatTime(time * 1000);
    const isMidnight = text.endsWith('00:00:00');
    ticks.push({time, text: isMidnight || step >= 86400 ? text.slice(5, 10) : step < 60 ? text.slice(11) : text.slice(11, 16)});
  }
  return ticks;
}
