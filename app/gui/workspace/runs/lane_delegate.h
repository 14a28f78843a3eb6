#pragma once

#include "base/time.h"

#include <QStyledItemDelegate>

#include <optional>

namespace halab::app {

class Runs;

/// An item delegate that draws a lab run as a horizontal timeline with markers for important events. If the run
/// branched off another run, the time before the branch is drawn as a thin line.
class LaneDelegate : public QStyledItemDelegate {
    Q_OBJECT

public:
    LaneDelegate(const Runs& runs, QObject* parent)
        : QStyledItemDelegate(parent)
        , m_runs(runs)
    {
    }

    /// Returns the latest end time of all runs, which is the end of the shared time axis.
    Time end() const;
    void setDivergenceTime(std::optional<Time> time) { m_divergenceTime = time; }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

private:
    const Runs& m_runs;
    std::optional<Time> m_divergenceTime; ///< When the two compared runs first differ. Drawn as a dashed line.
};

} // namespace halab::app
