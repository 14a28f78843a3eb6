// One visit of a learner to a SCORM 1.2 package: finds the learning platform, reads what it has kept, and reports.
'use strict';

/**
 * The platform's interface, in a window above this one or above the one that has opened it.
 * @param {Window} own
 * @returns {?object}
 */
function findScormApi(own) {
  const framesMax = 20;
  for (let frame of [own, own.opener, own.top.opener]) {
    for (let climbed = 0; frame && climbed <= framesMax; ++climbed) {
      try {
        if (frame.API?.LMSInitialize)
          return frame.API;
      } catch {} // of another origin; the one above may be ours again
      frame = frame.parent === frame ? null : frame.parent;
    }
  }
  return null;
}

/**
 * @param {?object} api
 * @param {(what: ''|'alone'|'unread'|'unsaved'|'review', why?: string) => void} tell what the student has to know now
 * @param {() => number} now milliseconds
 */
function beginScormVisit(api, tell, now) {
  const ranks = ['not attempted', 'browsed', 'incomplete', 'failed', 'completed', 'passed'];
  const notImplemented = '401', began = now();
  const earlier = {location: '', data: ''};
  /** What the platform has not taken yet, by element. @type {Map<string, string>} */
  const unsent = new Map();
  let isOpen = false, isCounted = false, status = '', score = -1;

  /** A platform need not have all elements. @param {string} name @param {...string} values @returns {string} */
  function call(name, ...values) {
    const answer = String(api[name](...values) ?? ''), code = String(api.LMSGetLastError());
    if (code === notImplemented && /\.(lesson_mode|min|max)$/.test(values[0]))
      return '';
    if (name === 'LMSGetValue' ? Number(code) !== 0 : answer !== 'true')
      throw new Error(`${name}(${values[0]}): ${code} ${api.LMSGetErrorString(code)}`);
    return answer;
  }

  /** As CMITimespan: 0000:12:03.50 */
  function sessionTime() {
    const hundredths = Math.min(Math.round((now() - began) / 10), 9999 * 360000);
    const part = (/** @type {number} */ number, digits = 2) => String(Math.floor(number)).padStart(digits, '0');
    return `${part(hundredths / 360000, 4)}:${part(hundredths / 6000 % 60)}:${part(hundredths / 100 % 60)}.${part(hundredths % 100)}`;
  }

  /** With time and exit, since a tab may be gone without a last word. What fails is sent again the next time. */
  function commit() {
    unsent.set('cmi.core.session_time', sessionTime()).set('cmi.core.exit', status === 'passed' ? '' : 'suspend');
    const errors = [];
    for (const values of [...[...unsent].map((pair) => ['LMSSetValue', ...pair]), ['LMSCommit', '']]) {
      try {
        call(...values);
      } catch (error) {
        errors.push(error);
      }
    }
    if (errors.length > 0)
      return tell('unsaved', errors[0].message);
    unsent.clear();
    tell('');
  }

  /** @param {string} reached a lower one than the platform has is not sent */
  function raiseStatus(reached) {
    if (ranks.indexOf(reached) > ranks.indexOf(status))
      unsent.set('cmi.core.lesson_status', status = reached);
  }

  function begin() {
    const read = (/** @type {string} */ element) => call('LMSGetValue', `cmi.${element}`);
    call('LMSInitialize', '');
    isOpen = true;
    status = read('core.lesson_status');
    score = parseFloat(read('core.score.raw'));
    Object.assign(earlier, {location: read('core.lesson_location'), data: read('suspend_data')});
    const mode = read('core.lesson_mode');
    isCounted = mode !== 'review' && mode !== 'browse' && read('core.credit') !== 'no-credit';
    if (mode !== 'review')
      raiseStatus(isCounted ? 'incomplete' : 'browsed');
    if (isCounted)
      return commit();
    unsent.forEach((value, element) => call('LMSSetValue', element, value));
    tell('review');
  }

  /** app/gui/kit/platform/packing.h. @param {string} reached @param {number} points @param {string} place @param {string} data */
  function report(reached, points, place, data) {
    if (!isOpen || !isCounted)
      return;
    unsent.set('cmi.suspend_data', data).set('cmi.core.lesson_location', place);
    if (!(points <= score)) // also where it has none yet
      unsent.set('cmi.core.score.min', '0').set('cmi.core.score.max', '100').set('cmi.core.score.raw', String(score = points));
    raiseStatus(reached); // after the score, by which a platform may judge it
    commit();
  }

  function finish() {
    if (!isOpen)
      return;
    isOpen = false;
    if (isCounted)
      commit();
    try {
      call('LMSFinish', '');
    } catch (error) {
      tell('unsaved', error.message);
    }
  }

  try {
    api ? begin() : tell('alone');
  } catch (error) {
    isCounted = false; // what could not be read must not be written over
    tell('unread', error.message);
  }
  return {earlier, report, finish};
}
