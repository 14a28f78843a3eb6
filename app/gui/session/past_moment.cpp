#include "gui/session/past_moment.h"

#include "gui/session/view_history.h"

#include <QList>

namespace halab::app {

PastMoment::PastMoment(const ViewHistory& history, const std::deque<Event>& events, Time at)
    : m_history(history)
    , m_snapshot(history.at(at))
{
    for (const auto& event : events) {
        if (event.at > at)
            break;
        m_deliveries.onEvent(event);
    }
}

std::optional<QByteArray> PastMoment::response(const QString& node, const QByteArray& target) const
{
    return m_history.response(node.toStdString(), target.split('?').front().toStdString(), at());
}

} // namespace halab::app
