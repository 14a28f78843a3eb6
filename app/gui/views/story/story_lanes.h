#pragma once

// The widget that draws a notification story with one lane per Alertmanager.
//
// Mouse: a click selects a mark, a drag zooms in, and a double click resets the zoom. Keyboard: Left and Right move
// between marks, + and − zoom, Home and End select the first and last mark.

#include "gui/views/story/story_diagram.h"

#include <QWidget>

#include <optional>
#include <utility>
#include <vector>

namespace halab::app {

class StoryLanes : public QWidget {
    Q_OBJECT

public:
    explicit StoryLanes(QWidget* parent = nullptr);

    /// Displays the timeline of `story`, the events around one alert group's notifications. Each Alertmanager in
    /// `members` gets a lane, even if it has no events.
    void setStory(const explain::NotificationStory& story, const std::vector<std::string>& members);
    /// Selects the event at index `moment` of NotificationStory::timeline. -1 clears the selection.
    void selectMoment(int moment);
    int selectedMoment() const { return m_selectedMoment; }
    /// Shows or hides the directly observed elements and the concluded (inferred) ones.
    void setVisibleKinds(bool observed, bool concluded);
    /// Zooms to a time range. Does nothing if the range contains fewer than two of the diagram's points in time
    /// (StoryAxis::Anchor), which is too few to span an axis.
    void zoomTo(Time from, Time until);
    void resetZoom();
    bool isZoomed() const { return m_visibleFrom > m_storyStart || m_visibleUntil < m_storyEnd; }

    const StoryDiagram& diagram() const { return m_diagram; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    /// Emitted when the user selects an event by mouse or keyboard, but not when code selects one. `moment` is an index
    /// into NotificationStory::timeline.
    void selectedMomentChanged(int moment);
    void copyRequested();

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
    void updateLayout();
    void moveSelection(int direction);
    void zoomOneStep(bool zoomIn);
    const PlacedStoryMark* markAt(const QPointF& position) const;
    QString toolTipOf(int moment) const;
    bool isKindVisible(bool isObserved) const { return isObserved ? m_showsObserved : m_showsConcluded; }

    void paintGrid(QPainter& painter) const;
    void paintNames(QPainter& painter) const;
    void paintBar(QPainter& painter, const StoryBar& bar) const;
    void paintMessagePaths(QPainter& painter) const;
    void paintMark(QPainter& painter, const PlacedStoryMark& mark) const;
    void paintLateEntryArrow(QPainter& painter) const;
    void paintLabels(QPainter& painter) const;

    explain::NotificationStory m_story;
    StoryDiagram m_diagram;
    StoryDiagramSizes m_sizes;
    Time m_storyStart = zeroTime, m_storyEnd = zeroTime;
    std::vector<std::pair<Time, Time>> m_zoomHistory; ///< Earlier time ranges, restored when zooming out.
    Time m_visibleFrom = zeroTime, m_visibleUntil = zeroTime;
    int m_selectedMoment = -1;
    bool m_showsObserved = true, m_showsConcluded = true;
    std::optional<qreal> m_dragStartX;
    qreal m_dragEndX = 0;
};

} // namespace halab::app
