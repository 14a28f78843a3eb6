#pragma once

#include "explain/story.h"
#include "gui/views/lanes/lane_view.h"

#include <QRubberBand>

namespace halab::app {

/// Shows the timeline of a "Why?" answer in a LaneView.
///
/// A drag zooms in, and a double click resets the zoom. Left and Right move through the events of all rows in time
/// order, Home and End select the first and last event, and + and − zoom.
class StoryLanes : public LaneView {
    Q_OBJECT

public:
    explicit StoryLanes(QWidget* parent = nullptr);

    /// Each of `members` gets a row, even without events. `labStart` is zeroTime for log files.
    void setStory(const explain::NotificationStory& story, const std::vector<std::string>& members, Time labStart);
    /// Selects the event at this index of NotificationStory::timeline. -1 clears the selection.
    void selectMoment(int moment);
    int selectedMoment() const { return int(selectedId()) - 1; }
    /// Shows or hides the directly observed items and the concluded ones.
    void setVisibleKinds(bool observed, bool concluded);
    bool isZoomed() const { return !m_zoomedRanges.empty(); }

Q_SIGNALS:
    void selectedMomentChanged(int moment); ///< Emitted when the user selects an event.
    void copyRequested();

protected:
    QString describe(const LaneItem& item, const Lane& lane) const override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void loadRows();
    void zoomTo(qreal left, qreal right);
    void resetZoom();
    void selectFirstVisible(int moment, int direction);

    std::vector<explain::StoryTimelineEntry> m_timeline;
    Lanes m_allLanes; ///< The content before zooming and filtering.
    std::vector<std::pair<Time, Time>> m_zoomedRanges; ///< A stack whose top is the visible time range.
    bool m_showsObserved = true, m_showsConcluded = true;
    QRubberBand* m_zoomBand;
    int m_dragStartX = 0;
};

} // namespace halab::app
