#include "gui/inspector/figures/spread_tracker.h"

#include "host/vocabulary.h"
#include "lab/words/event_text.h"

#include <algorithm>

namespace halab::app {

namespace {

std::string logEntryKey(const Event& event)
{
    return event.fieldText("group") + '\n' + event.fieldText("receiver") + '\n' + event.fieldText("integration");
}

QString describeLogEntry(const Event& event)
{
    return QString::fromStdString(
        lab::formatGroupLabels(event.fieldText("group")) + " → " + event.fieldText("receiver"));
}

} // namespace

void SpreadTracker::add(const Event& event)
{
    if (event.kind == kind::nodeStarted)
        m_nodeStartTimes[event.node] = event.at;
    else if (event.kind == kind::silenceMerged)
        recordReceipt(event, event.fieldText("id"));
    else if (event.kind == kind::nflogMerged)
        recordReceipt(event, logEntryKey(event));
    else if (event.kind == kind::nflogLogged)
        startSpread(event, logEntryKey(event), GossipSpread::UpdateKind::LogEntry, describeLogEntry(event));
    const bool isExpiry = event.kind == kind::silenceExpired;
    if (event.kind != kind::silenceCreated && event.kind != kind::silenceUpdated && !isExpiry)
        return;
    if (isExpiry && event.fieldText("by") != "api")
        return; // A silence that runs out needs no gossip.
    const auto updateKind = isExpiry         ? GossipSpread::UpdateKind::ExpiredSilence
        : event.kind == kind::silenceCreated ? GossipSpread::UpdateKind::Silence
                                             : GossipSpread::UpdateKind::ChangedSilence;
    startSpread(event, event.fieldText("id"), updateKind, QString::fromStdString(event.fieldText("matchers")));
}

void SpreadTracker::startSpread(
    const Event& event, const std::string& key, GossipSpread::UpdateKind updateKind, const QString& description)
{
    m_spreads.push_back({.id = ++m_lastId,
        .updateKind = updateKind,
        .description = description,
        .receipts = {{.node = event.node, .at = event.at, .event = event.id}}});
    m_keys.push_back(key);
    if (m_spreads.size() > spreadsMax) {
        m_spreads.pop_front();
        m_keys.pop_front();
    }
}

/// Records that the event's node has received the newest gossip update for `key`, which identifies a silence or a
/// notification log entry. Does nothing if the node already has that update.
void SpreadTracker::recordReceipt(const Event& event, const std::string& key)
{
    for (std::size_t i = m_spreads.size(); i-- > 0;) {
        if (m_keys[i] != key)
            continue;
        auto& receipts = m_spreads[i].receipts;
        if (std::ranges::find(receipts, event.node, &GossipSpread::Receipt::node) != receipts.end())
            return;
        const auto started = m_nodeStartTimes.find(event.node);
        const bool joinedLater = started != m_nodeStartTimes.end() && started->second > receipts.front().at;
        receipts.push_back({.node = event.node, .at = event.at, .event = event.id, .joinedLater = joinedLater});
        return;
    }
}

} // namespace halab::app
