#pragma once

// The picture of a story. Mouse: a click on a mark chooses it, a drag zooms, a double click shows all again. Keys: left
// and right go from mark to mark, + and − zoom, Home and End go to the ends.

#include "gui/views/story/story_picture.h"

#include <QWidget>

#include <optional>
#include <utility>
#include <vector>

namespace halab::app {

class StoryLanes : public QWidget {
    Q_OBJECT

public:
    explicit StoryLanes(QWidget* parent = nullptr);

    /// `members`: those that have a line also where they did nothing.
    void show(const explain::Story& story, const std::vector<std::string>& members);
    /// −1: none.
    void choose(int moment);
    int chosen() const { return m_chosen; }
    /// What was observed, or what was concluded, may be left out.
    void setShown(bool observed, bool concluded);
    /// To these times; the whole story with zoomOut().
    void zoomTo(Time from, Time until);
    void zoomOut();
    bool isZoomed() const { return m_from > m_first || m_until < m_last; }

    const StoryPicture& picture() const { return m_picture; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void chosenChanged(int moment); ///< by mouse or keyboard
    void copyWanted();

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void arrange();
    void step(int by);
    void zoomAround(bool closer);
    const RunMarkPlace* markAt(const QPointF& position) const;
    QString tipOf(int moment) const;
    bool isShown(bool isObserved) const { return isObserved ? m_showsObserved : m_showsConcluded; }

    void paintGround(QPainter& painter) const;
    void paintNames(QPainter& painter) const;
    void paintBar(QPainter& painter, const StoryBar& bar) const;
    void paintWays(QPainter& painter) const;
    void paintMark(QPainter& painter, const RunMarkPlace& mark) const;
    void paintLate(QPainter& painter) const;
    void paintLabels(QPainter& painter) const;

    explain::Story m_story;
    StoryPicture m_picture;
    StorySizes m_sizes;
    Time m_first = zeroTime, m_last = zeroTime; ///< of the story
    std::vector<std::pair<Time, Time>> m_before; ///< wider views, to go back to
    Time m_from = zeroTime, m_until = zeroTime; ///< what is shown
    int m_chosen = -1;
    bool m_showsObserved = true, m_showsConcluded = true;
    std::optional<qreal> m_dragFrom;
    qreal m_dragTo = 0;
};

} // namespace halab::app
