#pragma once

// Computes the geometry of a notification story's diagram, for painting and hit testing. Each member has a lane with
// its events as marks and its activities as bars. Notifications end on the receiver's lane.

#include "explain/story.h"
#include "gui/views/story/story_axis.h"

#include <QFont>
#include <QLineF>
#include <QRectF>
#include <QString>

#include <vector>

namespace halab::app {

/// What one Alertmanager was doing between two events on a notification timeline, such as waiting for its peers or
/// retrying.
struct MemberActivity {
    enum class Kind { GroupWait, PeerWait, Retrying, Notifying, Suspended };

    std::string member;
    Time from = zeroTime, until = zeroTime;
    Kind kind = Kind::GroupWait;
    /// True if the Alertmanager reported this activity directly, which a lab's Alertmanagers do. False if the activity
    /// was inferred from logs.
    bool isObserved = false;
    /// The full and the short label of the activity's bar in the diagram. `shortText` is used if `text` does not fit.
    QString text, shortText;

    static QString colorName(Kind kind); ///< Returns the name of a semantic theme colour.
};

/// Derives what each Alertmanager was doing between the events of `story.timeline`. Each Alertmanager's activities are
/// in time order.
std::vector<MemberActivity> findMemberActivities(const explain::NotificationStory& story);

/// One row of the notification timeline diagram. It shows the events of one Alertmanager or of the receiver.
struct StoryLane {
    /// Name of the lane's Alertmanager or receiver. Empty if unknown, as for an Alertmanager whose log is not
    /// available.
    std::string name;
    bool isReceiver = false;
    /// The Alertmanager's position in the cluster; -1 if unknown.
    int position = -1;
    qreal y = 0;
};

/// A positioned text in the diagram.
struct StoryLabel {
    QString text;
    QRectF box{};
    QString colorName{};
    bool isObserved = true; ///< True if the labelled event or activity was observed directly, false if it was inferred.
};

/// The position of the mark that represents one event in the diagram.
struct PlacedStoryMark {
    int momentIndex = 0; ///< The event that this mark represents, as an index into NotificationStory::timeline.
    int lane = 0;
    QPointF at;
};

/// A bar in the diagram that shows one activity of an Alertmanager (MemberActivity), such as a peer wait or retries.
struct StoryBar {
    int activityIndex = 0;
    QRectF box;
    /// The part of `box` that is available for the label. It avoids event markers and the cuts in the time axis.
    QRectF textBox;
    QString text; ///< The longest label that fits into textBox; may be empty.
};

/// A line in the timeline diagram. It represents either a notification to the receiver, or a notification log entry
/// gossiped to another Alertmanager.
struct StoryMessagePath {
    QLineF line;
    bool isLogEntry = false; ///< True for a notification log entry, false for a notification.
    bool isResolved = false;
};

struct StoryDiagramSizes {
    qreal left = 150, right = 900; ///< X coordinates of the ends of the time axis.
    qreal rulerHeight = 34;
    qreal lanePitch = 92, barHeight = 22, markSize = 17;
    QFont font;
};

class StoryDiagram {
public:
    StoryDiagram() = default;
    explicit StoryDiagram(const explain::NotificationStory& story, const std::vector<std::string>& members);

    /// Positions all elements for the visible time range `from`…`until`.
    void layOut(const StoryDiagramSizes& sizes, Time from, Time until);

    const std::vector<StoryLane>& lanes() const { return m_lanes; }
    const std::vector<PlacedStoryMark>& marks() const { return m_marks; }
    const std::vector<MemberActivity>& activities() const { return m_activities; }
    const std::vector<StoryBar>& bars() const { return m_bars; }
    const std::vector<StoryMessagePath>& messagePaths() const { return m_messagePaths; }
    const std::vector<StoryLabel>& labels() const { return m_labels; }
    const std::vector<StoryLabel>& ruler() const { return m_ruler; }
    /// Returns one label for each idle period that is cut out of the time axis, stating how much time is omitted.
    const std::vector<StoryLabel>& folds() const { return m_folds; }
    const StoryAxis& axis() const { return m_axis; }
    /// Returns the arrow that shows how late a gossiped notification log entry arrived. It runs from the time when an
    /// Alertmanager checked its notification log to the time when the entry arrived. Returns a null line if no late
    /// entry is in view.
    const QLineF& lateEntryArrow() const { return m_lateEntryArrow; }
    const QString& lateEntryText() const { return m_lateEntryText; }
    const std::vector<StoryAxis::Anchor>& anchors() const { return m_anchors; }
    qreal height(const StoryDiagramSizes& sizes) const;

private:
    int laneOf(const std::string& member) const;
    int receiverLane() const { return int(m_lanes.size()) - 1; }
    void placeMarks(const StoryDiagramSizes& sizes, Time from, Time until);
    void placeBars(const StoryDiagramSizes& sizes);
    QRectF unobstructedPart(const QRectF& box, const std::string& member, const StoryDiagramSizes& sizes) const;
    void placeFolds(const StoryDiagramSizes& sizes);
    void placeRuler(const StoryDiagramSizes& sizes);
    void placeLateEntryArrow(const StoryDiagramSizes& sizes);
    /// Places a label in free space above or below `at`, or drops it if there is none.
    void label(const StoryDiagramSizes& sizes, const QPointF& at, StoryLabel label, bool prefersBelow);
    bool isFree(const QRectF& box) const;

    explain::NotificationStory m_story;
    std::vector<MemberActivity> m_activities;
    /// The diagram's lanes: one per Alertmanager, sorted by cluster position, and then one for the receiver.
    std::vector<StoryLane> m_lanes;
    std::vector<StoryAxis::Anchor> m_anchors;
    StoryAxis m_axis;
    std::vector<PlacedStoryMark> m_marks;
    std::vector<StoryBar> m_bars;
    std::vector<StoryMessagePath> m_messagePaths;
    std::vector<StoryLabel> m_labels, m_ruler, m_folds;
    std::vector<QRectF> m_occupiedBoxes;
    QLineF m_lateEntryArrow;
    QString m_lateEntryText;
};

} // namespace halab::app
