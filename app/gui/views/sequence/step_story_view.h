#pragma once

// Draws the story of a run on a time axis, with one row per node. It shows one step, chosen by its owner (see
// StepStoryPanel); earlier steps are reached by scrolling left.
//
// Mouse: clicking a block requests its event, and clicking a name selects the node. Keyboard: the arrow keys move
// between blocks, Page Up and Page Down scroll through time, Enter requests the event, and End returns to the present.

#include "exercise/snapshot.h"
#include "gui/views/sequence/step_story_layout.h"

#include <QAbstractScrollArea>

namespace halab::app {

/// The time range of a run that the timeline of one exercise step shows.
struct StoryPart {
    Time from = zeroTime;
    Time passedAt = zeroTime; ///< When the step was passed; zeroTime while it is in progress.
    Time until = zeroTime; ///< The end of the displayed time range. Later events are not shown.
};

class StepStoryView : public QAbstractScrollArea {
    Q_OBJECT

public:
    /// Creates a timeline view of an exercise step. `reader` supplies the rows on every showPart() and horizontal
    /// scroll, and must outlive the view.
    explicit StepStoryView(const lab::StoryBuilder& reader, QWidget* parent = nullptr);

    /// Shows the timeline for the period of the run that `part` describes. `snapshot` supplies the nodes and the lab's
    /// start time.
    void showPart(const StoryPart& part, const lab::Snapshot& snapshot);
    void clear();
    /// Overrides the theme's font.
    void setCustomFont(const QFont& font);

    const TimeScale& scale() const { return m_scale; }
    const std::vector<PlacedStoryRow>& rows() const { return m_layout.rows; }
    const std::vector<PlacedBlock>& placedBlocks() const { return m_layout.blocks; }
    /// Returns the screen reader text of a block, such as "00:21.4, alertmanager-2, not sent: already notified".
    QString accessibleText(const PlacedBlock& placed) const;
    /// Returns the tooltip for the diagram item `placed`. One item can combine several activities; the tooltip gives
    /// the start time and full description of each.
    QString toolTipOf(const PlacedBlock& placed) const;
    /// boxOf() returns the bounds of a timeline block, and nameBoxOf() the bounds of a row's name. Both use viewport
    /// coordinates.
    QRectF boxOf(const PlacedBlock& placed) const;
    QRectF nameBoxOf(const PlacedStoryRow& row) const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void eventRequested(quint64 event);
    void nodeSelected(const QString& node);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    static constexpr qreal leftMargin = 12;

    static QString rowName(const lab::StoryRow& row);
    /// Loads the rows for the visible time range from m_reader and lays them out.
    void loadRows();
    void updateLayout();
    void scrollToNewestBlock();
    void scrollToLine(int line);
    void applyTheme();
    qreal nameColumnWidth() const;
    /// Returns the viewport y coordinate of the first line, even if it is scrolled out of view.
    qreal linesTop() const;
    bool isLineVisible(int line) const;
    const PlacedBlock* blockAt(const QPointF& position) const;
    const PlacedBlock* selectedBlock() const;
    void selectBlock(const PlacedBlock* placed);
    const PlacedBlock* horizontalNeighbour(int direction) const;
    const PlacedBlock* verticalNeighbour(int direction) const;

    void paintAxis(QPainter& painter) const;
    void paintRow(QPainter& painter, const PlacedStoryRow& row) const;
    void paintTick(QPainter& painter, const PlacedBlock& placed) const;
    void paintBar(QPainter& painter, const PlacedBlock& placed) const;
    void paintMark(QPainter& painter, const PlacedBlock& placed) const;
    void paintLabel(QPainter& painter, const PlacedBlock& placed) const;

    const lab::StoryBuilder& m_reader;
    StoryPart m_part;
    /// The time range that the axis shows for the displayed exercise step. It covers the step's effects and their
    /// causes, but not idle time.
    lab::StoryPeriod m_period;
    Time m_labStartTime = zeroTime;
    std::vector<std::string> m_nodes;
    std::vector<lab::StoryRow> m_rows;
    QFont m_customFont;
    bool m_hasCustomFont = false;
    StepStorySizes m_sizes;
    TimeScale m_scale;
    StepStoryLayout m_layout;
    EventId m_selectedEvent = 0;
    EventId m_newestEventAtScroll = 0; ///< Value of m_newestEvent when the user last scrolled vertically.
    EventId m_newestEvent = 0;
};

} // namespace halab::app
