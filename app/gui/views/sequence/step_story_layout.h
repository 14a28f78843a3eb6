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
    /// Minimum and maximum height of one line of the diagram, in pixels. A node's row has several lines if its bars
    /// overlap in time.
    qreal lineHeightMin = 19, lineHeightMax = 30;
    qreal barHeightMax = 21;
    qreal tickStripHeight = 4; ///< The height in pixels of the strip for event tick marks, below each line of bars.
    qreal markWidth = 17, tickWidth = 7;
    qreal padding = 5, axisHeight = 17;

    /// Derives all sizes from the height of `font`.
    static StepStorySizes fromFont(const QFont& font);
    /// Returns the width of the margin to the right of the time axis. The margin leaves room for the icons of events at
    /// the end of the axis.
    qreal rightMargin() const { return 5 * markWidth; }
};

/// How far a mark (an event icon) may move right to avoid earlier marks, in mark widths. A mark that would have to move
/// further is merged with the previous mark.
inline constexpr int marksShiftMax = 2;

/// One entry of a step's timeline, with the shape, position and label used to draw it.
struct PlacedBlock {
    enum class Shape { Bar, Mark, Tick };

    /// The timeline items that this shape represents. Never empty; there are several if they were merged for lack of
    /// space.
    std::vector<const lab::StoryBlock*> blocks;
    Shape shape = Shape::Mark;
    /// The indexes of the timeline row and of the line on which the block is drawn. A row can span several lines. Both
    /// indexes count from the top of the whole layout.
    int row = 0, line = 0;
    /// The rectangle in which the item is drawn. Its y coordinate is relative to the top of the timeline's first line.
    QRectF box = {};
    QString label = {}; ///< The longest label that fits; may be empty.
    QRectF labelBox = {};
    /// The timeline entry on whose bar this item's label is drawn, or nullptr if the label is not on a bar.
    const lab::StoryBlock* backgroundBar = nullptr;

    const lab::StoryBlock& block() const { return *blocks.front(); }
};

/// The vertical position of one timeline row, as a range of lines. A row shows the activity of one node or link.
struct PlacedStoryRow {
    const lab::StoryRow* row = nullptr;
    int firstLine = 0, lineCount = 1;
};

struct StepStoryLayout {
    std::vector<PlacedStoryRow> rows;
    /// The timeline's entries with their shapes and positions, ordered by line and then from left to right.
    std::vector<PlacedBlock> blocks;
    qreal lineHeight = 1;
    int lineCount = 0, visibleLineCount = 0;
};

/// Lays out the timeline of an exercise step: positions and labels the blocks (actions and events) of `rows`. Blocks
/// still in progress extend to `now`. If `height` is too small, omits rows in which no block starts or ends. The
/// remaining rows may still need scrolling.
StepStoryLayout layoutStory(const std::vector<lab::StoryRow>& rows, const TimeScale& scale, Time now, qreal height,
    const StepStorySizes& sizes);

} // namespace halab::app
