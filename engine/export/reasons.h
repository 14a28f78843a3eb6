#pragma once

// The explanations that the GUI shows for lines that an export adds or changes.

#include "base/words.h"
#include "deploy/line.h"

#include <string_view>

namespace halab::deploy {

namespace reasons {

inline constexpr Reason oneFile{Words::marked("With one file, the servers always have the same settings.")};
inline constexpr Reason evaluation{Words::marked("Without it, an alert may fire half a minute late.")};
inline constexpr Reason replica{
    Words::marked("Without it, nothing tells the data of the two servers apart, and both scrape at the same time."),
    true};
inline constexpr Reason dollar{Words::marked("After a single $, the server expects the name of a variable.")};
inline constexpr Reason variable{Words::marked("The export does not set this variable, so it writes its value.")};
inline constexpr Reason labelDrop{
    Words::marked("Without it, Alertmanager sees two different alerts and sends three notifications instead of one."),
    true};
inline constexpr Reason everyAlertmanager{
    Words::marked("Behind a load balancer, an Alertmanager misses updates. It then resolves alerts late, and notifies "
                  "again after the recovery."),
    true};
inline constexpr Reason haRules{
    Words::marked("Without these rules, nobody notices when the pair no longer works."), true};
inline constexpr Reason watchAll{Words::marked("Without it, nobody notices when one of the servers is down.")};
inline constexpr Reason hold{
    Words::marked("If it were shorter than two scrape intervals, one failed scrape would page you.")};
inline constexpr Reason name{Words::marked("The servers use this name for each other after the export.")};
inline constexpr Reason wait{
    Words::marked("The lab uses a short value. This one groups the alerts of an outage into one notification.")};
inline constexpr Reason interval{Words::marked(
    "If it were shorter than the last Alertmanager waits, firing and resolved could arrive in the wrong order.")};
inline constexpr Reason repeat{Words::marked("The lab's value would send a reminder every few minutes.")};
inline constexpr Reason remembered{
    Words::marked("Alertmanager forgets a notification after --data.retention, and then sends it again.")};
inline constexpr Reason heartbeat{Words::marked("Without it, nobody notices when all servers are down.")};
inline constexpr Reason secret{Words::marked("Secrets are never exported.")};
inline constexpr Reason notInDebian{
    Words::marked("Debian's program does not know this, and would refuse the whole file.")};
inline constexpr Reason oldKey{Words::marked("Current releases no longer accept the old one.")};
inline constexpr Reason notifications{Words::marked("The address that you entered for notifications.")};

} // namespace reasons

/// Splits generated text into lines. Attaches an explanation to each setting that matters for high availability, and to
/// the comment above it.
Lines explained(std::string_view text);

} // namespace halab::deploy
