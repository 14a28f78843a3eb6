#pragma once

// The explanations that the GUI shows for lines that an export adds or changes.

#include "base/i18n.h"
#include "deploy/annotated_line.h"

#include <string_view>

namespace halab::exports {

namespace reasons {

inline constexpr deploy::EditReason sharedFile{
    I18n::trNoop("With one file, the servers always have the same settings.")};
inline constexpr deploy::EditReason evaluationInterval{
    I18n::trNoop("Without it, an alert may fire half a minute late.")};
inline constexpr deploy::EditReason replicaLabel{
    I18n::trNoop("Without it, nothing tells the data of the two servers apart, and both scrape at the same time."),
    true};
inline constexpr deploy::EditReason escapedDollar{
    I18n::trNoop("After a single $, the server expects the name of a variable.")};
inline constexpr deploy::EditReason expandedVariable{
    I18n::trNoop("The export does not set this variable, so it writes its value.")};
inline constexpr deploy::EditReason labelDrop{
    I18n::trNoop("Without it, Alertmanager sees two different alerts and sends three notifications instead of one."),
    true};
inline constexpr deploy::EditReason everyAlertmanager{
    I18n::trNoop("Behind a load balancer, an Alertmanager misses updates. It then resolves alerts late, and notifies "
                 "again after the recovery."),
    true};
inline constexpr deploy::EditReason haRules{
    I18n::trNoop("Without these rules, nobody notices when the pair no longer works."), true};
inline constexpr deploy::EditReason selfMonitoring{
    I18n::trNoop("Without it, nobody notices when one of the servers is down.")};
inline constexpr deploy::EditReason forDuration{
    I18n::trNoop("If it were shorter than two scrape intervals, one failed scrape would page you.")};
inline constexpr deploy::EditReason exportedName{
    I18n::trNoop("The servers reach each other at this address after the export.")};
inline constexpr deploy::EditReason exportedPath{I18n::trNoop("The export keeps the file at this path.")};
inline constexpr deploy::EditReason chartDefault{I18n::trNoop("Without it, Helm would add the chart's value.")};
inline constexpr deploy::EditReason scrapeTiming{
    I18n::trNoop("With the lab's short value, a slow target would count as down.")};
inline constexpr deploy::EditReason groupWait{
    I18n::trNoop("The lab uses a short value. This one groups the alerts of an outage into one notification.")};
inline constexpr deploy::EditReason groupInterval{I18n::trNoop(
    "If it were shorter than the last Alertmanager waits, firing and resolved could arrive in the wrong order.")};
inline constexpr deploy::EditReason groupByAlertName{
    I18n::trNoop("Otherwise an alert could wait for minutes in the group of another alert that has just notified.")};
inline constexpr deploy::EditReason repeatInterval{
    I18n::trNoop("The lab's value would send a reminder every few minutes.")};
inline constexpr deploy::EditReason notificationRetention{
    I18n::trNoop("Alertmanager forgets a notification after --data.retention, and then sends it again.")};
inline constexpr deploy::EditReason heartbeat{I18n::trNoop("Without it, nobody notices when all servers are down.")};
inline constexpr deploy::EditReason secondReceiver{
    I18n::trNoop("Without it, nobody notices when the receiver of this alert refuses notifications.")};
inline constexpr deploy::EditReason secret{
    I18n::trNoop("This is a secret or a file of credentials, so it is kept out of this file.")};
inline constexpr deploy::EditReason notInRelease{
    I18n::trNoop("The export's release does not know this, and would refuse the whole file.")};
inline constexpr deploy::EditReason renamedSetting{I18n::trNoop("The export's release has another name for this.")};
inline constexpr deploy::EditReason fallbackProtocol{
    I18n::trNoop("Without it, Prometheus 3 refuses a target that answers with an unusual Content-Type.")};
inline constexpr deploy::EditReason instanceLabel{
    I18n::trNoop("Without it, graphs, rules and routes would see the server's new address in place of its name.")};
inline constexpr deploy::EditReason notInOperator{
    I18n::trNoop("The operator does not know this, and would start no Alertmanager.")};
inline constexpr deploy::EditReason obsoleteSetting{I18n::trNoop("Current releases no longer accept the old one.")};
inline constexpr deploy::EditReason normalizedBound{
    I18n::trNoop("Prometheus 3 stores the bound 1 as 1.0, and Prometheus 2 does not. This matcher selects both.")};
inline constexpr deploy::EditReason groupLabel{
    I18n::trNoop("Prometheus 2 has no labels for a whole group, so each rule gets them.")};
inline constexpr deploy::EditReason heartbeatInterval{
    I18n::trNoop("Without it, the heartbeat would inherit the longer interval of your alerts.")};
inline constexpr deploy::EditReason implicitTls{I18n::trNoop(
    "On port 465, the connection is encrypted from the start. Without this line, this release sends no mail.")};
inline constexpr deploy::EditReason givenUrl{I18n::trNoop("The address that you entered.")};

} // namespace reasons

/// Splits generated text into lines. Attaches an explanation to each setting that matters for high availability, and to
/// the comment above it.
deploy::AnnotatedLines annotateGeneratedText(std::string_view text);

} // namespace halab::exports
