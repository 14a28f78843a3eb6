#pragma once

// Where the blocks of a step's story stand: on a time axis to scale, none on top of another. What lasts is a bar, what
// happens at once is a mark, and what a timer repeats is a tick. Pure geometry.

#include "gui/views/sequence/time_scale.h"
#include "lab/words/step_story.h"

#include <QFont>
#include <QRectF>
#include <QString>

#include <vector>

namespace halab::app {

struct StepStorySizes {
    QFont font, axisFont;
    qreal lineMin = 19, lineMax = 30; ///< a row has a line for each bar that runs at the same time
    qreal barMax = 21;
    qreal foot = 4; ///< below the bars of a line, for ticks
    qreal mark = 17, tick = 7; ///< their widths
    qreal padding = 5, axis = 17;

    /// All of them follow from the letters.
    static StepStorySizes ofFont(const QFont& font);
    /// Right of the axis: marks that come at its end need it.
    qreal margin() const { return 5 * mark; }
};

/// A mark gives way to those before it by so many of its widths at most; then the last one stands for several.
inline constexpr int marksShiftMax = 2;

struct PlacedBlock {
    enum class Shape { Bar, Mark, Tick };

    std::vector<const lab::StoryBlock*> blocks; ///< several where there is no room for each; never empty
    Shape shape = Shape::Mark;
    int row = 0, line = 0; ///< both counted from the top
    QRectF box = {}; ///< from the top of the first line
    QString label = {}; ///< the longest one that fits; may be empty
    QRectF labelBox = {};
    const lab::StoryBlock* ground = nullptr; ///< the bar on which the label lies

    const lab::StoryBlock& block() const { return *blocks.front(); }
};

struct PlacedRow {
    const lab::StoryRow* row = nullptr;
    int line = 0, lines = 1;
};

struct StoryLayout {
    std::vector<PlacedRow> rows;
    std::vector<PlacedBlock> blocks; ///< line by line, and from left to right
    qreal line = 1; ///< its height
    int lines = 0, linesInSight = 0;
};

/// `now` ends what still goes on. Where `height` is too little for all rows, those without news are left out first.
StoryLayout layoutStory(const std::vector<lab::StoryRow>& rows, const TimeScale& scale, Time now, qreal height,
    const StepStorySizes& sizes);

} // namespace halab::app
