#pragma once

// The story of a run on a time axis, a row a node. It shows the step that is told now; what came before lies to the
// left. Who owns it says which step that is (step_story.h).
//
// Mouse: a click on a block asks for its event, on a name for its node. Keys: the arrows go from block to block, Page
// Up and Page Down through time, Enter asks for the event, End leads back to what happens now.

#include "exercise/snapshot.h"
#include "gui/views/sequence/step_story_layout.h"

#include <QAbstractScrollArea>

namespace halab::app {

/// The part of a run that is the story of one step.
struct StoryPart {
    Time from = zeroTime;
    Time passedAt = zeroTime; ///< zeroTime while the step goes on
    Time until = zeroTime; ///< what came later is not told
};

class StepStoryView : public QAbstractScrollArea {
    Q_OBJECT

public:
    /// It asks `reader` whenever it is shown a part, or scrolled.
    explicit StepStoryView(const lab::StoryReader& reader, QWidget* parent = nullptr);

    /// The snapshot names the nodes.
    void showPart(const StoryPart& part, const lab::Snapshot& snapshot);
    void clear();
    /// Of its letters; else they are those of the window.
    void setFontOf(const QFont& font);

    const TimeScale& scale() const { return m_scale; }
    const std::vector<PlacedRow>& rows() const { return m_layout.rows; }
    const std::vector<PlacedBlock>& shown() const { return m_layout.blocks; }
    /// "00:21.4, alertmanager-2, not sent: already notified": as it is read out.
    QString spoken(const PlacedBlock& one) const;
    /// When each of its blocks began, and all that there is to say of it.
    QString toolTipOf(const PlacedBlock& one) const;
    /// Both in the viewport.
    QRectF boxOf(const PlacedBlock& one) const;
    QRectF nameOf(const PlacedRow& row) const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void eventWanted(quint64 event);
    void nodeChosen(const QString& node);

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
    static constexpr qreal edge = 12; ///< left of the names

    static QString rowName(const lab::StoryRow& row);
    /// Reads the rows of the period to which it is scrolled.
    void fetch();
    void arrange();
    void followNews();
    void scrollTo(int line);
    void takeTheme();
    qreal namesWidth() const;
    /// Where the first line would stand in the viewport.
    qreal linesTop() const;
    bool isInSight(int line) const;
    const PlacedBlock* at(const QPointF& position) const;
    const PlacedBlock* chosen() const;
    void choose(const PlacedBlock* one);
    const PlacedBlock* beside(int by) const;
    const PlacedBlock* across(int by) const;

    void paintAxis(QPainter& painter) const;
    void paintRow(QPainter& painter, const PlacedRow& row) const;
    void paintTick(QPainter& painter, const PlacedBlock& one) const;
    void paintBar(QPainter& painter, const PlacedBlock& one) const;
    void paintMark(QPainter& painter, const PlacedBlock& one) const;
    void paintLabel(QPainter& painter, const PlacedBlock& one) const;

    const lab::StoryReader& m_reader;
    StoryPart m_part;
    lab::StoryPeriod m_period; ///< that shows the part best
    Time m_start = zeroTime; ///< of the lab's clock
    std::vector<std::string> m_nodes;
    std::vector<lab::StoryRow> m_rows;
    QFont m_font;
    bool m_hasOwnFont = false;
    StepStorySizes m_sizes;
    TimeScale m_scale;
    StoryLayout m_layout;
    EventId m_chosen = 0;
    EventId m_scrolledAt = 0; ///< the newest event when somebody scrolled up or down
    EventId m_newest = 0;
};

} // namespace halab::app
