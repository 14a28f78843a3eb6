#pragma once

#include "common/node_state/timeline_part.h"
#include "gui/views/lanes/lane_view.h"
#include "gui/views/sequence/timeline_rows.h"

#include <algorithm>

namespace halab::app {

/// Shows the timeline of one step in a LaneView, with one row per node. Item IDs are event IDs. Earlier steps are
/// reached by scrolling left or with Page Up, and End returns to the present.
class StepTimelineView : public LaneView {
    Q_OBJECT

public:
    /// `reader` supplies the rows, and must outlive the view.
    explicit StepTimelineView(const lab::StepTimelineBuilder& reader, QWidget* parent = nullptr);

    /// `snapshot` supplies the nodes and the lab's start time.
    void showPart(const TimelinePart& part, const lab::Snapshot& snapshot);
    void clear();
    /// Returns the last moment in view.
    Time shownUntil() const { return std::min(lanes().to, m_part.until); }

protected:
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void loadRows();
    void scrollToNewestItem();

    const lab::StepTimelineBuilder& m_reader;
    TimelinePart m_part;
    lab::TimelinePeriod m_period; ///< Covers the step's effects and their causes, but not idle time.
    Time m_labStartTime = zeroTime;
    std::vector<std::string> m_nodes;
    std::map<std::string, std::string> m_receiverTitles; ///< The names on the cards of mocks, by node.
    EventId m_newestEvent = 0;
    EventId m_newestEventAtScroll = 0; ///< The value of m_newestEvent when the user last scrolled vertically.
    bool m_hidesReminders = false;
};

} // namespace halab::app
