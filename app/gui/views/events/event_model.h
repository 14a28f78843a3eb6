#pragma once

#include "exercise/snapshot.h"

#include <QAbstractTableModel>

#include <deque>
#include <optional>

namespace halab::app {

/// The trace as a table, bounded. Where there is no more room, old probes and scrapes go first: nine of ten events, and
/// none of the main ones. Then the oldest go.
class EventModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { Time, Node, Kind, Detail, ColumnCount };
    static constexpr std::size_t eventsMax = 20'000;
    static constexpr std::size_t bytesMax = 32 * 1024 * 1024;

    using QAbstractTableModel::QAbstractTableModel;

    void setStart(halab::Time start) { m_start = start; }
    /// Of the past, as long as it is looked at: what came later is muted. Views have to be painted again.
    void setMoment(std::optional<halab::Time> moment) { m_moment = moment; }
    std::optional<halab::Time> moment() const { return m_moment; }
    void add(const lab::EventBatch& events);
    void clear();
    const Event* eventAt(int row) const;
    const std::deque<Event>& events() const { return m_events; }
    std::size_t bytes() const { return m_bytes; } ///< what they take in memory, about
    /// From here on no event is missing; zeroTime: from the beginning.
    halab::Time wholeSince() const { return m_wholeSince; }
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    /// Makes room for `coming` more rows.
    void dropOldest(std::size_t coming);
    bool isFull(std::size_t coming) const { return m_events.size() + coming > eventsMax || m_bytes > bytesMax; }
    void dropProbes();

    std::deque<Event> m_events;
    std::size_t m_bytes = 0; ///< of m_events
    halab::Time m_start = zeroTime;
    std::optional<halab::Time> m_moment;
    halab::Time m_wholeSince = zeroTime;
};

} // namespace halab::app
