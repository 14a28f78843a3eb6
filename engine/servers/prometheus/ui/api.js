// Client for the Prometheus HTTP API v1.
import {request} from './page.js';

/* Returns the error message for a server that is not ready, with the WAL replay progress if available. */
async function notReadyMessage() {
  try {
    const {data} = await (await request('api/v1/status/walreplay')).json();
    return 'This Prometheus is starting: it reads its log, segment ' + data.current + ' of ' + data.max + '.';
  } catch {
    return 'This Prometheus is not ready.';
  }
}

/* Sends a request and returns the full response body: {data, warnings, infos}. Only long parameters go in a POST body,
   which a lab takes for a change. Rejects with the server's error message, or with an AbortError if `signal` is aborted. */
export async function askFully(path, parameters, {signal} = {}) {
  const queryLengthMax = 4000;
  const form = new URLSearchParams(parameters || {});
  const response = await (String(form).length > queryLengthMax
    ? request('api/v1/' + path, {signal, method: 'POST', body: form}) : request('api/v1/' + path + '?' + form, {signal}));
  const text = await response.text();
  if (response.status === 503 && !text.startsWith('{')) throw new Error(await notReadyMessage());
  let body;
  try {
    body = JSON.parse(text);
  } catch {
    throw new Error(text.trim() || response.status + ' ' + response.statusText);
  }
  if (body.status !== 'success') throw new Error(body.error);
  return body;
}

/* Like askFully(), but returns only `data`. */
export const ask = async (path, parameters, options) => (await askFully(path, parameters, options)).data;
