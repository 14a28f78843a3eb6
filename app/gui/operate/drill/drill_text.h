#pragma once

// The texts beside a drill's table: the story of a finding, a row without one, or the limits of the drill.

#include "analysis/causes/drilled.h"

#include <QList>
#include <QScrollArea>

namespace halab::app {

class DrillText : public QScrollArea {
    Q_OBJECT

public:
    explicit DrillText(QWidget* parent);

    /// `isExplained`: no cause will come any more.
    void showFinding(const deploy::Drilled& drilled, std::size_t index, bool isExplained);
    /// Null: nothing is chosen.
    void showRow(const lab::drill::Row* row);
    void showLimits(const lab::drill::Report& report);

private:
    struct Block {
        QString text;
        QString role = {}; ///< of a label, as the theme has them
        QString mark = {}; ///< stands before it: a time, a dash

        bool operator==(const Block&) const = default;
    };

    static void addCause(QList<Block>& blocks, const deploy::Cause& cause);
    void showBlocks(QList<Block> blocks);

    QList<Block> m_blocks;
};

} // namespace halab::app
