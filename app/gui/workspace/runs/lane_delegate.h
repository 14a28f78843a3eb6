#pragma once

#include "base/time.h"

#include <QStyledItemDelegate>

#include <optional>

namespace halab::app {

class Runs;

/// Draws a run as a line of time with the marks of what mattered. What it shares with the run that it left is thin.
class LaneDelegate : public QStyledItemDelegate {
    Q_OBJECT

public:
    LaneDelegate(const Runs& runs, QObject* parent)
        : QStyledItemDelegate(parent)
        , m_runs(runs)
    {
    }

    /// Of all runs.
    Time end() const;
    void setParting(std::optional<Time> parts) { m_parts = parts; }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

private:
    const Runs& m_runs;
    std::optional<Time> m_parts; ///< where the two that are compared do
};

} // namespace halab::app
