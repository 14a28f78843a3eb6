// Visits of web/page/scorm.js to the library scorm-again: node scorm_visits.js SCORM.JS SCORM12.JS
'use strict';
const assert = require('assert'), {readFileSync} = require('fs'), {runInThisContext} = require('vm');
process.argv.slice(2).forEach((file) => runInThisContext(readFileSync(file, 'utf8')));

/**
 * @param {object} core what the platform has of cmi.core
 * @param {Object<string, string>} refused error codes, by function or element
 */
function visit(core = {}, refused = {}) {
  const platform = new Scorm12API({logLevel: 5}), seen = {calls: [], told: '', time: 0, refused, values: {}};
  platform.loadFromJSON({cmi: {core, suspend_data: 'earlier'}});
  let error;
  const api = new Proxy({}, {get: (_, name) => (...values) => {
    if (name === 'LMSGetLastError' || name === 'LMSGetErrorString')
      return error ?? platform[name](...values);
    seen.calls.push(name);
    error = refused[name] ?? refused[values[0]];
    if (error === 'throws')
      throw new Error('gone');
    if (error)
      return name === 'LMSGetValue' ? '' : 'false';
    if (name === 'LMSSetValue')
      seen.values[values[0].replace(/^cmi\.(core\.)?/, '')] = values[1];
    return platform[name](...values);
  }});
  const count = (name) => seen.calls.filter((one) => one === name).length;
  return Object.assign(seen, {count}, beginScormVisit(api, (what) => seen.told = what, () => seen.time));
}

const cases = {
  'a first visit'() {
    const one = visit();
    assert.deepEqual([one.values.lesson_status, one.values.exit, one.count('LMSCommit')], ['incomplete', 'suspend', 1]);
    one.time = 3723450;
    one.report('passed', 85, 'ghost', 'x'.repeat(4096));
    assert.deepEqual(one.values, {lesson_status: 'passed', exit: '', session_time: '0001:02:03.45', lesson_location: 'ghost',
      suspend_data: 'x'.repeat(4096), 'score.raw': '85', 'score.min': '0', 'score.max': '100'});
    assert.deepEqual([one.told, one.count('LMSCommit')], ['', 2]);
    one.finish();
    one.finish();
    one.report('passed', 100, '', '');
    assert.deepEqual([one.count('LMSFinish'), one.calls.at(-1), one.told], [1, 'LMSFinish', '']);
  },
  'nothing is lowered'() {
    for (const [had, reached] of [['passed', 'completed'], ['completed', 'incomplete'], ['failed', 'incomplete']]) {
      const one = visit({lesson_status: had, lesson_location: 'ghost', score: {raw: '80.5'}});
      assert.deepEqual(one.earlier, {location: 'ghost', data: 'earlier'});
      one.report(reached, 80, 'ghost', 'later');
      assert.deepEqual([one.values.lesson_status, one.values['score.raw'], one.values.suspend_data], [undefined, undefined, 'later']);
      one.report(reached, 81, 'ghost', 'later');
      assert.equal(one.values['score.raw'], '81');
    }
  },
  'only viewing'() {
    const browsed = {lesson_status: 'browsed'};
    for (const [core, values] of [[{lesson_mode: 'review'}, {}], [{lesson_mode: 'browse'}, browsed],
      [{credit: 'no-credit'}, browsed], [{lesson_mode: 'browse', lesson_status: 'passed'}, {}]]) {
      const one = visit(core);
      one.report('passed', 100, 'ghost', 'later');
      one.finish();
      assert.deepEqual([one.values, one.told, one.earlier.data, one.count('LMSFinish')], [values, 'review', 'earlier', 1]);
    }
  },
  'what was not read is not written over'() {
    for (const refused of [{LMSInitialize: '101'}, {LMSInitialize: 'throws'}, {'cmi.suspend_data': '101'}]) {
      const one = visit({}, refused);
      one.report('passed', 100, 'ghost', 'later');
      one.finish();
      assert.deepEqual([one.values, one.told, one.count('LMSFinish')], [{}, 'unread', refused.LMSInitialize ? 0 : 1]);
    }
  },
  'a refusal is told, and tried again'() {
    for (const [name, code] of [['LMSCommit', '101'], ['LMSSetValue', 'throws'], ['cmi.core.score.raw', '405']]) {
      const one = visit();
      one.refused[name] = code;
      one.report('completed', 50, 'ghost', 'later');
      assert.equal(one.told, 'unsaved');
      delete one.refused[name];
      one.report('completed', 50, 'ghost', 'later');
      assert.deepEqual([one.told, one.values['score.raw'], one.values.lesson_status], ['', '50', 'completed']);
    }
  },
  'optional elements may be missing'() {
    const one = visit({}, {'cmi.core.lesson_mode': '401', 'cmi.core.score.min': '401', 'cmi.core.score.max': '401'});
    one.report('incomplete', 0, 'ghost', 'later');
    assert.deepEqual([one.told, one.values['score.raw']], ['', '0']);
  },
  'the platform is found'() {
    const API = {LMSInitialize() {}};
    const frame = (parent, own = {}) => Object.assign(own, {parent: parent ?? own, top: parent?.top ?? own});
    const foreign = (parent) => frame(parent, {get API() { throw new Error('another origin'); }});
    const endless = () => ({get parent() { return endless(); }, top: {}});
    assert.strictEqual(findScormApi(frame(foreign(frame(null, {API})))), API);
    assert.strictEqual(findScormApi(frame(frame(null, {opener: frame(frame(null, {API}))}))), API);
    assert.strictEqual(findScormApi(frame(foreign(null))), null);
    assert.strictEqual(findScormApi(endless()), null);
    let told;
    beginScormVisit(null, (what) => told = what, () => 0).report('passed', 100, '', '');
    assert.equal(told, 'alone');
  },
};
for (const [name, run] of Object.entries(cases)) {
  try {
    run();
  } catch (error) {
    console.log(name, error);
  }
}
console.log('done');
