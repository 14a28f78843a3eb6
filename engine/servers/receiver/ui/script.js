// The receiver's page: the notifications that have arrived, newest first. In a lab, each has the kind that the lab has
// found in its trace, such as "reminder" or "duplicate".
import {byId, follow, labStatus, make, now, reconcile, request, span, timeElement} from './page.js';

/* Alertmanager sends the name of its receiver as a regular expression, such as web\.hook. */
const unescapeName = (name) => name.replace(/\\(\W)/g, '$1');

function notificationCard(notification) {
  const {event, received, from, service, status, title, firing, resolved, receiver, group, reason} = notification;
  const kind = labStatus().notifications[event] ?? {text: status || 'received', isUnwanted: false};
  const tone = kind.isUnwanted ? 'unwanted' : status === 'resolved' ? 'resolved' : '';
  const line = (name, text) => text ? make('p', {class: 'note'}, make('b', {}, name + ': '), text) : null;
  const details = [service, receiver && 'receiver ' + unescapeName(receiver), group && 'group ' + group, reason];
  return make('article', {class: 'card notification ' + tone, 'data-key': received + event},
    make('span', {class: 'state'}, kind.text), ' from ', make('b', {}, from), ' ',
    make('span', {class: 'quiet'}, span(now() - Date.parse(received)) + ' ago, ', timeElement(received)),
    line('Message', title), line('Firing', firing), line('Resolved', resolved),
    make('p', {class: 'quiet'}, details.filter(Boolean).join(' · ')));
}

follow(async () => {
  const notifications = await (await request('lib/notifications.json')).json();
  byId('notification-count').textContent = notifications.length;
  reconcile(byId('notifications'), notifications.map(notificationCard), 'Nothing has arrived yet.');
});
