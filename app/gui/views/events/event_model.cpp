#include "gui/views/events/event_model.h"

#include "gui/session/event_text.h"
#include "host/vocabulary.h"
#include "common/lab_time.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <algorithm>

namespace halab::app {

namespace {

QString meaningOf(const Event& event)
{
    const std::string_view kind = event.kind;
    if (kind.starts_with("alert.") || kind.ends_with("failed") || kind == kind::targetDown || kind == kind::nodeKilled)
        return QStringLiteral("alert");
    if (kind.starts_with("gossip.") || kind.starts_with("silence.") || kind.starts_with("nflog.") || kind.starts_with("member.") || kind.starts_with("cluster."))
        return QStringLiteral("gossip");
    if (kind.starts_with("notification."))
        return QStringLiteral("notification");
    if (kind == kind::decision || kind == kind::notifyWait || kind.starts_with("group."))
        return QStringLiteral("pending");
    if (kind == kind::nodeReady || kind == kind::targetUp || kind.starts_with("step.") || kind.starts_with("lab."))
        return QStringLiteral("ok");
    return {};
}

/// What comes all the time and changes nothing.
bool isProbe(const Event& event)
{
    if (event.kind == kind::scrapeOk)
        return true;
    if (event.kind != kind::gossipSend && event.kind != kind::gossipReceive)
        return false;
    const auto message = event.fieldText("message");
    return message != "nflog" && message != "silence";
}

} // namespace

void EventModel::add(const lab::EventBatch& events)
{
    std::vector<const Event*> wanted;
    for (const auto& event : *events)
        if (event.kind != kind::log)
            wanted.push_back(&event);
    if (wanted.empty())
        return;
    dropOldest(wanted.size());
    beginInsertRows({}, int(m_events.size()), int(m_events.size() + wanted.size()) - 1);
    for (const auto* event : wanted) {
        m_events.push_back(*event);
        m_bytes += event->bytes();
    }
    endInsertRows();
}

void EventModel::dropOldest(std::size_t coming)
{
    if (isFull(coming))
        dropProbes();
    std::size_t surplus = 0;
    while (surplus < m_events.size() && (m_events.size() - surplus + coming > eventsMax || m_bytes > bytesMax))
        m_bytes -= m_events[surplus++].bytes();
    if (surplus == 0)
        return;
    m_wholeSince = m_events[surplus - 1].at;
    beginRemoveRows({}, 0, int(surplus) - 1);
    m_events.erase(m_events.begin(), m_events.begin() + std::ptrdiff_t(surplus));
    endRemoveRows();
}

/// Of the older half; not worth the work where there are few.
void EventModel::dropProbes()
{
    const auto half = m_events.begin() + std::ptrdiff_t(m_events.size() / 2);
    if (std::count_if(m_events.begin(), half, isProbe) < std::ptrdiff_t(eventsMax / 20))
        return;
    beginResetModel();
    const auto kept = std::remove_if(m_events.begin(), half, [this](const Event& event) {
        const bool goes = isProbe(event);
        m_bytes -= goes ? event.bytes() : 0;
        return goes;
    });
    m_events.erase(kept, half);
    endResetModel();
}

void EventModel::clear()
{
    beginResetModel();
    m_events.clear();
    m_bytes = 0;
    m_wholeSince = zeroTime;
    m_moment.reset();
    endResetModel();
}

const Event* EventModel::eventAt(int row) const
{
    return row >= 0 && row < int(m_events.size()) ? &m_events[std::size_t(row)] : nullptr;
}

int EventModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : int(m_events.size()); }

int EventModel::columnCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : ColumnCount; }

QVariant EventModel::data(const QModelIndex& index, int role) const
{
    const auto* event = eventAt(index.row());
    if (!event)
        return {};
    if (role == Qt::ForegroundRole && m_moment && event->at > *m_moment)
        return Theme::instance().colors().muted;
    if (role == Qt::ForegroundRole && index.column() == Kind) {
        const auto meaning = meaningOf(*event);
        return meaning.isEmpty() ? QVariant() : QVariant(Theme::instance().meaning(meaning));
    }
    if (role == Qt::FontRole && (index.column() == Time || index.column() == Kind))
        return Theme::mono(0.92);
    if (role == Qt::ToolTipRole)
        return sanitizeLine(eventSentence(*event)) + u'\n' + sanitizeLine(eventFields(*event));
    if (role != Qt::DisplayRole)
        return {};
    switch (index.column()) {
    case Time:
        return labTime(event->at, m_start);
    case Node:
        return sanitizeText(event->node);
    case Kind:
        return sanitizeText(event->kind);
    case Detail:
        return sanitizeLine(eventSentence(*event));
    default:
        return {};
    }
}

QVariant EventModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    switch (section) {
    case Time:
        return tr("Time");
    case Node:
        return tr("Node");
    case Kind:
        return tr("Event");
    case Detail:
        return tr("What happened");
    default:
        return {};
    }
}

} // namespace halab::app
