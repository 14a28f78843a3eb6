#pragma once

// The widget that draws a notification story with one lane per Alertmanager.
//
// Mouse: a click selects a mark, a drag zooms in, and a double click resets the zoom. Keyboard: Left and Right move
// between marks, + and − zoom, Home and End select the first and last mark.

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

    /// Displays `story`. `members` get a lane even if they did nothing.
    void show(const explain::Story& story, const std::vector<std::string>& members);
    /// Selects the moment with this index; -1 clears the selection.
    void choose(int moment);
    int chosen() const { return m_chosen; }
    /// Shows or hides the directly observed elements and the concluded (inferred) ones.
    void setShown(bool observed, bool concluded);
    /// Zooms to a time range. Does nothing if it contains fewer than two anchors.
    void zoomTo(Time from, Time until);
    void zoomOut();
    bool isZoomed() const { return m_from > m_first || m_until < m_last; }

    const StoryPicture& picture() const { return m_picture; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void chosenChanged(int moment); ///< Emitted only for selections made by mouse or keyboard.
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
    Time m_first = zeroTime, m_last = zeroTime;
    std::vector<std::pair<Time, Time>> m_before; ///< Earlier time ranges, restored when zooming out.
    Time m_from = zeroTime, m_until = zeroTime;
    int m_chosen = -1;
    bool m_showsObserved = true, m_showsConcluded = true;
    std::optional<qreal> m_dragFrom;
    qreal m_dragTo = 0;
};

} // namespace halab::app
