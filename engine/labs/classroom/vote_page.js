// The script of the voting page. It asks the class for the current ballot every second, and sends this phone's vote
// with each request until the class has answered. The texts of a lab are only ever assigned to textContent.
'use strict';

const pollIntervalMs = 1000;
const timeoutMs = 5000;
const byId = (id) => document.getElementById(id);

// Storage may be blocked. The phone is then a new voter after a reload.
function load(key) {
  try {
    return JSON.parse(localStorage.getItem('halab-' + key));
  } catch {
    return null;
  }
}

function store(key, value) {
  try {
    localStorage.setItem('halab-' + key, JSON.stringify(value));
  } catch {}
  return value;
}

function makeVoterId() {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

const voter = load('voter') || store('voter', makeVoterId());
let unsentVote = load('vote');
let ballot = {title: '', lead: '', caption: '', question: '', choices: [], unit: '', open: false, answer: '',
  refusal: '', results: [], ended: false};
let problem = ''; // the name of a status message
let shownControls = '';
let shownResults = '[]';
let isNumberEdited = false; // since the last vote
let isWaiting = false;
let timer = 0;

// A screen reader would announce an unchanged text again.
function setText(id, text) {
  if (byId(id).textContent !== text) byId(id).textContent = text;
}

// Keeps the controls of an unchanged question, and with them the focus and a half-typed number.
function renderControls() {
  const controls = JSON.stringify([ballot.question, ballot.choices]);
  if (controls === shownControls) return;
  shownControls = controls;
  byId('choices').replaceChildren(...ballot.choices.map((text, index) => {
    const button = document.createElement('button');
    button.textContent = text;
    button.addEventListener('click', () => vote(String(index)));
    return button;
  }));
  byId('form').hidden = !ballot.question || ballot.choices.length > 0;
  byId('number').value = ballot.answer;
  isNumberEdited = false;
}

function makeElement(name, text, className = '') {
  return Object.assign(document.createElement(name), {textContent: text, className});
}

function renderResults() {
  if (JSON.stringify(ballot.results) === shownResults) return;
  shownResults = JSON.stringify(ballot.results);
  const texts = byId('status').dataset;
  byId('results').replaceChildren(...ballot.results.map(({prompt, right, own, isRight, reason}) => {
    const answers = makeElement('dl', '');
    answers.append(makeElement('dt', texts.right), makeElement('dd', right, 'right'),
      makeElement('dt', texts.own), makeElement('dd', own || texts.none, isRight ? 'right' : ''));
    const section = makeElement('section', '');
    section.append(makeElement('h2', prompt), answers, makeElement('p', reason === ballot.caption ? '' : reason));
    return section;
  }));
}

function statusName(isUnsent) {
  if (ballot.ended) return 'ended';
  if (problem) return problem;
  if (!ballot.question) return ballot.caption ? '' : 'idle';
  if (!ballot.open) return 'closed';
  if (isUnsent) return 'sending';
  if (!ballot.answer) return '';
  return !ballot.choices.length && (isNumberEdited || ballot.refusal) ? 'edited' : 'counted';
}

// Only a vote that the class has counted is shown as chosen.
function render() {
  const isUnsent = ballot.open && unsentVote?.question === ballot.question;
  setText('title', ballot.title);
  setText('lead', ballot.results.length ? '' : ballot.lead); // a result repeats the question itself
  setText('caption', ballot.caption || 'HA Lab');
  setText('unit', ballot.unit);
  renderControls();
  renderResults();
  setText('refusal', isUnsent ? '' : ballot.refusal);
  setText('status', (byId('status').dataset[statusName(isUnsent)] || '').replace('%1', ballot.answer));
  if (!ballot.open) byId('number').value = ballot.answer;
  Array.from(byId('choices').children).forEach((button, index) => {
    button.setAttribute('aria-pressed', ballot.answer === String(index));
    button.classList.toggle('unsent', isUnsent && unsentVote.answer === String(index));
  });
  for (const button of document.querySelectorAll('button')) button.setAttribute('aria-disabled', !ballot.open);
  byId('number').readOnly = !ballot.open;
  byId('join').hidden = Boolean(ballot.question) || ballot.ended;
}

// Returns the name of the problem, or an empty string.
async function exchange(sentVote) {
  const abort = new AbortController();
  const timeout = setTimeout(() => abort.abort(), timeoutMs);
  try {
    const response = await fetch('/class/1/vote', {
      method: 'POST',
      body: JSON.stringify({voter, ...sentVote}),
      referrerPolicy: 'same-origin', // otherwise some browsers hide the origin, which the class checks
      signal: abort.signal,
    });
    if (!response.ok) return {403: 'refused', 429: '', 503: 'full'}[response.status] ?? 'offline';
    ballot = await response.json();
    if (sentVote && unsentVote === sentVote) unsentVote = store('vote', null);
    return '';
  } catch {
    return 'offline';
  } finally {
    clearTimeout(timeout);
  }
}

async function poll() {
  if (isWaiting) return;
  clearTimeout(timer);
  isWaiting = true;
  const sentVote = unsentVote;
  problem = await exchange(sentVote);
  isWaiting = false;
  render();
  timer = setTimeout(poll, unsentVote && unsentVote !== sentVote ? 0 : pollIntervalMs);
}

function vote(answer) {
  if (!ballot.open) return;
  isNumberEdited = false;
  unsentVote = store('vote', {question: ballot.question, answer});
  render();
  poll();
}

byId('form').addEventListener('submit', (event) => {
  event.preventDefault();
  vote(byId('number').value);
});
byId('number').addEventListener('input', () => {
  isNumberEdited = true;
  render();
});
document.addEventListener('visibilitychange', poll);
addEventListener('online', poll);
setText('command', 'halab --class ' + location.host);
poll();
