#include "common/node_state/remote_write_history.h"

#include "common/node_state/state_texts.h"
#include "common/plain_text.h"
#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::app {

void RemoteWriteHistory::add(const Event& event)
{
    if (event.kind == kind::remoteWriteReceived && event.fieldNumber("samples") == 0)
        return; // a store accepts metadata from every replica
    if (event.kind == kind::remoteWriteSkipped) { // its election has outlasted any restart
        auto& changes = m_changes[event.node];
        while (changes.size() > 1 && changes.back().kind == kind::nodeStarted)
            changes.pop_back();
    }
    if (event.kind == kind::remoteWriteReceived || event.kind == kind::remoteWriteSkipped ||
        event.kind == kind::remoteWriteRefused)
        append(field::from(event), event, event.node);
    else if (event.kind == kind::remoteWriteFailed || event.kind == kind::nodeStarted)
        append(event.node, event, field::to(event));
    else if (event.kind == kind::replicaElected)
        addElection(event);
}

void RemoteWriteHistory::addElection(const Event& event)
{
    const auto elected = field::from(event);
    if (const auto& changes = m_changes[event.node]; !changes.empty() && changes.back().peer != elected) {
        // A replica that cannot reach the store gets no answer that would end its "accepts its samples".
        auto& former = m_changes[changes.back().peer];
        if (!former.empty() && former.back().kind == kind::remoteWriteReceived && former.back().peer == event.node)
            former.push_back({.at = event.at, .kind = {}, .peer = {}});
    }
    append(event.node, event, elected);
}

void RemoteWriteHistory::append(const std::string& node, const Event& event, const std::string& peer)
{
    constexpr std::size_t changesMax = 1000;
    auto& changes = m_changes[node];
    if (changes.empty() || changes.back().kind != event.kind || changes.back().peer != peer)
        changes.push_back({.at = event.at, .kind = event.kind, .peer = peer, .error = field::error(event)});
    if (changes.size() > changesMax)
        changes.pop_front();
}

std::optional<CardToken> RemoteWriteHistory::token(const std::string& node, Time moment, Time labStart) const
{
    const auto changes = m_changes.find(node);
    if (changes == m_changes.end() || changes->second.empty() || changes->second.front().at > moment)
        return std::nullopt;
    const auto& change = *std::prev(std::ranges::upper_bound(changes->second, moment, {}, &Change::at));
    const auto make = [&](const QString& title, const char* color) {
        return CardToken{.title = title.arg(sanitizeLine(change.peer)),
            .status = StateText::since(change.at, labStart),
            .colorName = QLatin1String(color),
            .changedAt = change.at};
    };
    if (change.kind == kind::replicaElected)
        return make(tr("keeps only %1"), "gossip");
    if (change.kind == kind::remoteWriteReceived)
        return make(tr("%1 accepts its samples"), "ok");
    if (change.kind == kind::remoteWriteSkipped)
        return make(tr("%1 drops its samples"), "");
    if (change.kind == kind::remoteWriteRefused) {
        constexpr std::size_t shownErrorMax = 30;
        auto token = make(tr("%1 refuses its samples"), "alert");
        if (!change.error.empty() && change.error.size() <= shownErrorMax)
            token.status = sanitizeLine(change.error);
        return token;
    }
    if (change.kind == kind::remoteWriteFailed)
        return make(tr("samples wait for %1"), "pending");
    return std::nullopt;
}

} // namespace halab::app
