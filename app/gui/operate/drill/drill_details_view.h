#pragma once

// The details pane next to the drill table. For a finding, it shows the timeline and the cause. For a table row without
// findings, it shows the verdicts. It can also list what the drill assumed or did not try.

#include "verdict/deployment_drill.h"

#include <QList>
#include <QScrollArea>

namespace halab::app {

class DrillDetailsView : public QScrollArea {
    Q_OBJECT

public:
    explicit DrillDetailsView(QWidget* parent);

    /// Shows the finding at `index`. If `isDrillFinished` is true, the search for causes is over, so a finding without
    /// a cause will not get one.
    void showFinding(const verdict::DeploymentDrillResult& result, std::size_t index, bool isDrillFinished);
    /// Shows the row's verdict for each promise (a guarantee that the drill tests). If `row` is nullptr, only explains
    /// the promises.
    void showRow(const drill::DrillRow* row);
    void showLimits(const drill::DrillReport& report);
    /// Shows who gets which alerts when nothing fails.
    void showDeliveries(const drill::DrillReport& report);

private:
    /// One paragraph of the pane.
    struct Block {
        QString text;
        QString role = {}; ///< the label's style sheet role
        QString prefix = {}; ///< A short label shown to the left of the paragraph's text: a time or a dash.

        bool operator==(const Block&) const = default;
    };

    static void addCause(QList<Block>& blocks, const verdict::RootCause& cause);
    void showBlocks(QList<Block> blocks);

    QList<Block> m_blocks;
};

} // namespace halab::app
