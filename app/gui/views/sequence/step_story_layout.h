#pragma once

// Computes the geometry of a step's story: positions its blocks on a linear time axis without overlaps. A block with a
// duration is a bar, an instantaneous event is a mark, and a periodic event is a tick.

#include "gui/views/sequence/time_scale.h"
#include "lab/words/step_story.h"

#include <QFont>
#include <QRectF>
#include <QString>

#include <vector>

namespace halab::app {

/// Pixel sizes and fonts of StepStoryView.
struct StepStorySizes {
    QFont font, axisFont;
    qreal lineHeightMin = 19, lineHeightMax = 30; ///< A node's row has one line per concurrent bar.
    qreal barHeightMax = 21;
    qreal tickStripHeight = 4; ///< Space for ticks below the bars of a line.
    qreal markWidth = 17, tickWidth = 7;
    qreal padding = 5, axisHeight = 17;

    /// Derives all sizes from the height of `font`.
    static StepStorySizes fromFont(const QFont& font);
    /// Returns the space reserved right of the axis for marks at its end.
    qreal rightMargin() const { return 5 * markWidth; }
};

/// How far a mark (an event icon) may move right to avoid earlier marks, in mark widths. A mark that would have to move
/// further is merged with the previous mark.
inline constexpr int marksShiftMax = 2;

/// A story block with its shape, position and label.
struct PlacedBlock {
    enum class Shape { Bar, Mark, Tick };

    /// Never empty. Holds several blocks if they were merged for lack of space.
    std::vector<const lab::StoryBlock*> blocks;
    Shape shape = Shape::Mark;
    int row = 0, line = 0; ///< Indexes, both counted from the top of the layout.
    QRectF box = {}; ///< Relative to the top of the first line.
    QString label = {}; ///< The longest label that fits; may be empty.
    QRectF labelBox = {};
    const lab::StoryBlock* backgroundBar = nullptr; ///< The bar underneath the label, or nullptr.

    const lab::StoryBlock& block() const { return *blocks.front(); }
};

/// The vertical position of a node's or link's row, as a range of lines.
struct PlacedStoryRow {
    const lab::StoryRow* row = nullptr;
    int firstLine = 0, lineCount = 1;
};

struct StepStoryLayout {
    std::vector<PlacedStoryRow> rows;
    std::vector<PlacedBlock> blocks; ///< Ordered by line, then from left to right.
    qreal lineHeight = 1;
    int lineCount = 0, visibleLineCount = 0;
};

/// Positions and labels the blocks of `rows`. Blocks still in progress extend to `now`. If `height` is too small, omits
/// rows in which no block starts or ends. The remaining rows may still need scrolling.
StepStoryLayout layoutStory(const std::vector<lab::StoryRow>& rows, const TimeScale& scale, Time now, qreal height,
    const StepStorySizes& sizes);

} // namespace halab::app
