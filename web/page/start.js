// Starts HA Lab in this page: fetches the program and its files with a progress bar, gives the program the browser's
// storage, and says what is wrong where it cannot run.
'use strict';

const texts = {
  en: {
    loading: 'Loading HA Lab…',
    starting: 'Starting HA Lab…',
    old: 'This browser is too old for HA Lab. Use Chrome, Edge or Firefox from 2023 or later, or Safari 16.4 or later.',
    failed: 'HA Lab could not be loaded. Check the connection, then load this page again.',
    ended: 'HA Lab has stopped because of an error. Load this page again to continue.',
  },
  de: {
    loading: 'HA Lab wird geladen …',
    starting: 'HA Lab startet …',
    old: 'Dieser Browser ist zu alt für HA Lab. Nimm Chrome, Edge oder Firefox ab 2023 oder Safari ab 16.4.',
    failed: 'HA Lab konnte nicht geladen werden. Prüfe die Verbindung und lade die Seite neu.',
    ended: 'HA Lab wurde durch einen Fehler beendet. Lade die Seite neu, um weiterzumachen.',
  },
  fr: {
    loading: 'Chargement de HA Lab…',
    starting: 'Démarrage de HA Lab…',
    old: 'Ce navigateur est trop ancien pour HA Lab. Utilisez Chrome, Edge ou Firefox à partir de 2023, ou Safari à partir de la version 16.4.',
    failed: 'Impossible de charger HA Lab. Vérifiez la connexion, puis rechargez la page.',
    ended: 'HA Lab s’est arrêté à cause d’une erreur. Rechargez la page pour continuer.',
  },
};
const asked = new URLSearchParams(location.search);
const language = [asked.get('language'), ...navigator.languages].map((one) => String(one).slice(0, 2)).find((one) => one in texts) ?? 'en';
document.documentElement.lang = language;

const loading = document.getElementById('loading');
const bar = document.getElementById('bar');

function say(text) {
  document.getElementById('says').textContent = texts[language][text];
}

function stopWith(text, error) {
  console.error(error);
  say(text);
  bar.hidden = true;
  loading.hidden = false;
}

/** WebAssembly with exceptions, which the program uses: a function with an empty `try`. */
function canRun() {
  return typeof WebAssembly === 'object' && typeof DecompressionStream === 'function' &&
    WebAssembly.validate(new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 10, 8, 1, 6, 0, 6, 64, 25, 11, 11]));
}

/** Whether a stream begins as gzip does (RFC 1952). It is used up. */
async function isGzip(stream) {
  const reader = stream.getReader(), first = [];
  for (let piece; first.length < 2 && !(piece = await reader.read()).done;)
    first.push(...piece.value.subarray(0, 2));
  reader.cancel().catch(() => {});
  return first[0] === 0x1f && first[1] === 0x8b;
}

/**
 * A file of the program, sent compressed by servers of any kind. Content-Encoding does not say whether the browser has
 * unpacked the file itself, or only a second layer that the server added. Its first two bytes do.
 */
async function fetchPacked(name, type) {
  const response = await fetch(name + '.gz');
  if (!response.ok)
    throw new Error(`${name}.gz: ${response.status}`);
  const [beginning, whole] = response.body.tee();
  const counted = whole.pipeThrough(new TransformStream({
    transform(chunk, out) {
      bar.value += chunk.length;
      out.enqueue(chunk);
    },
  }));
  const stream = await isGzip(beginning) ? counted.pipeThrough(new DecompressionStream('gzip')) : counted;
  return new Response(stream, {headers: {'Content-Type': type}});
}

/** Notes and clusters of one's own are files in the home folder, which the browser keeps (app/platform/storage.h). */
function mountStorage(program) {
  const {FS} = program, home = '/home/web_user';
  FS.mount(FS.filesystems.IDBFS, {}, home);
  program.addRunDependency('storage');
  FS.syncfs(true, (error) => {
    if (error)
      console.error('HA Lab could not read its files:', error);
    program.removeRunDependency('storage');
  });
}

/** The class that has sent this page, such as 192.168.178.23:7410; none where it is any other web server. */
async function ownClass() {
  const answer = await fetch('class/1').catch(() => null);
  const about = answer?.ok ? await answer.json().catch(() => null) : null;
  return about?.class === 1 ? location.host : null;
}

/** What the address asks for: ?lab=silence-sync&timing=classroom&language=de. */
function programArguments(place) {
  if (place)
    asked.set('class', place);
  const flags = ['language', 'theme', 'timing', 'speed', 'class'].filter((name) => asked.has(name)).map((name) => `--${name}=${asked.get(name)}`);
  const lab = asked.get('lab') ?? '';
  return /^[a-z0-9][a-z0-9-]*$/.test(lab) ? [...flags, lab] : flags;
}

/**
 * Keys reach the program through a text field that Qt has put into the page. After a menu was closed, or a click beside a
 * dialog, the page itself has the focus: the next key then gives it back to the field, and is not lost.
 */
function keepKeys() {
  document.addEventListener('keydown', (event) => {
    if ((event.ctrlKey || event.metaKey) && event.key === 's')
      event.preventDefault(); // this page as a file is of no use
  }, true);
  document.addEventListener('keydown', (event) => {
    const field = document.querySelector('body > input[type=text]');
    if (event.target !== document.body || !field)
      return;
    field.focus();
    if (!field.dispatchEvent(new KeyboardEvent('keydown', event)))
      event.preventDefault();
  });
}

async function start() {
  say('loading');
  const module = fetchPacked('halab.wasm', 'application/wasm').then((response) => WebAssembly.compileStreaming(response));
  const files = await (await fetchPacked('halab.data', 'application/octet-stream')).arrayBuffer();
  await module;
  say('starting');
  await new Promise((done) => setTimeout(done)); // the text is seen before the program takes the thread
  window.halab = await qtLoad({
    arguments: programArguments(await ownClass()),
    getPreloadedPackage: () => files,
    preRun: [mountStorage],
    qt: {
      entryFunction: halab_entry,
      module,
      containerElements: [document.getElementById('screen')],
      onExit: ({crashed, text}) => crashed && stopWith('ended', text),
    },
  });
  keepKeys();
  requestAnimationFrame(() => requestAnimationFrame(() => { loading.hidden = true; }));
}

if (canRun())
  start().catch((error) => stopWith('failed', error));
else
  stopWith('old', 'WebAssembly with exceptions is missing');
