#pragma once

// Computes the geometry of a LaneView, for painting, hit testing and screen readers.

#include "gui/views/lanes/lanes.h"
#include "gui/views/lanes/time_scale.h"

#include <QFont>

#include <cmath>

namespace halab::app {

/// The fonts and pixel sizes of a LaneView, all derived from one font.
struct LaneSizes {
    explicit LaneSizes(const QFont& baseFont = {});

    QFont plainFont, boldFont;
    qreal textHeight;
    qreal tickHeight = std::round(textHeight * 0.25), tickWidth = std::round(textHeight * 0.45);
    /// Limits for the height of a line. A row has several lines if its bars overlap in time.
    qreal lineHeightMin = textHeight + tickHeight, lineHeightMax = 4 * textHeight;
    qreal barHeightMax = std::round(textHeight * 1.36);
    qreal markWidth = std::round(textHeight * 1.15), padding = std::round(textHeight * 0.33);
    qreal axisHeight = textHeight + 2, margin = 12;
};

/// How far a mark may move right to avoid earlier marks, in mark widths. A mark that would have to move further is
/// merged with the previous one.
inline constexpr int markShiftMax = 2;

/// A shape in the view. Its y coordinates are relative to the top of the first line.
struct PlacedLaneItem {
    /// The items that the shape represents, in time order. There are several if they were merged for lack of space.
    std::vector<const LaneItem*> items;
    LaneItem::Shape shape = LaneItem::Shape::Mark;
    int row = 0, line = 0;
    QRectF box = {};
    QString label = {}; ///< Empty if no label fits.
    QRectF labelBox = {};
    const LaneItem* backgroundBar = nullptr; ///< The bar that contains the label, or nullptr.

    /// Returns the item that determines the shape's icon and label: the last decisive one, or else the first.
    const LaneItem& item() const;
};

struct LaneLayout {
    struct Row {
        int firstLine = 0, lineCount = 0; ///< An omitted row has no lines.
    };

    TimeScale scale;
    QList<qreal> columnEdges; ///< The left edge of each column, followed by the right edge of the last.
    qreal headingsRight = 0; ///< Where the last heading ends. In a narrow view it extends over the axis.
    bool hasCellsAbove = false; ///< True in a narrow view, where the cells take the first line of their row.
    std::vector<Row> rows; ///< One entry for each row of the content.
    std::vector<PlacedLaneItem> items; ///< Ordered by line, and then from left to right.
    qreal lineHeight = 1;
    int lineCount = 0, visibleLineCount = 0;
};

/// Lays `lanes` out in a view of the given size. The result points into `lanes`, whose items must be in time order.
LaneLayout layOutLanes(const Lanes& lanes, const QSizeF& size, const LaneSizes& sizes);

} // namespace halab::app
