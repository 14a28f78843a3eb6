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

/// What a cluster member was doing between two moments.
struct Stretch {
    enum class Doing { Gathers, Waits, Retries, Tells, Sleeps };

    std::string member;
    Time from = zeroTime, until = zeroTime;
    Doing doing = Doing::Gathers;
    bool isObserved = false; ///< True if it was reported directly, as lab nodes do; false if it was inferred from logs.
    QString text, brief; ///< Labels for the bar; the longer one is used if it fits.

    static QString meaning(Doing doing); ///< Returns the name of a semantic theme colour.
};

/// Derives the members' activities from the moments of `story`, in time order for each member.
std::vector<Stretch> stretchesOf(const explain::Story& story);

/// The horizontal line of one Alertmanager or of the receiver.
struct StoryLane {
    std::string name; ///< Empty if unknown, as for an Alertmanager whose log is not available.
    bool isReceiver = false;
    /// The Alertmanager's position in the cluster; -1 if unknown.
    int position = -1;
    qreal y = 0;
};

/// A positioned text in the diagram.
struct StoryLabel {
    QString text;
    QRectF box{};
    QString meaning{};
    bool isObserved = true; ///< Whether the labelled element was observed rather than concluded.
};

/// The position of one moment's mark.
struct RunMarkPlace {
    int moment = 0; ///< Index into the story's moments.
    int lane = 0;
    QPointF at;
};

/// The bar that represents a MemberActivity.
struct StoryBar {
    int stretch = 0;
    QRectF box;
    QRectF free; ///< The widest part of `box` that no mark or fold covers.
    QString text; ///< The longest label that fits into textBox; may be empty.
};

/// The line of a notification sent to the receiver, or of a log entry gossiped to another member.
struct StoryWay {
    QLineF line;
    bool isEntry = false; ///< True for a notification log entry, false for a notification.
    bool isResolved = false;
};

struct StorySizes {
    qreal left = 150, right = 900; ///< X coordinates of the ends of the time axis.
    qreal top = 34;
    qreal pitch = 92, bar = 22, mark = 17;
    QFont font;
};

class StoryPicture {
public:
    StoryPicture() = default;
    explicit StoryPicture(const explain::Story& story, const std::vector<std::string>& members);

    /// Positions all elements for the visible time range `from`…`until`.
    void arrange(const StorySizes& sizes, Time from, Time until);

    const std::vector<StoryLane>& lanes() const { return m_lanes; }
    const std::vector<RunMarkPlace>& marks() const { return m_marks; }
    const std::vector<Stretch>& stretches() const { return m_stretches; }
    const std::vector<StoryBar>& bars() const { return m_bars; }
    const std::vector<StoryWay>& ways() const { return m_ways; }
    const std::vector<StoryLabel>& labels() const { return m_labels; }
    const std::vector<StoryLabel>& ruler() const { return m_ruler; }
    /// Returns labels that state how much time each fold omits.
    const std::vector<StoryLabel>& folds() const { return m_folds; }
    const StoryAxis& axis() const { return m_axis; }
    /// Returns the arrow from a member's notification log check to the entry that arrived too late, or a null line if
    /// there is none.
    const QLineF& late() const { return m_late; }
    const QString& lateText() const { return m_lateText; }
    const std::vector<StoryAxis::Knot>& knots() const { return m_knots; }
    qreal height(const StorySizes& sizes) const;

private:
    int laneOf(const std::string& member) const;
    int receiverLane() const { return int(m_lanes.size()) - 1; }
    void placeMarks(const StorySizes& sizes, Time from, Time until);
    void placeBars(const StorySizes& sizes);
    QRectF freePart(const QRectF& box, const std::string& member, const StorySizes& sizes) const;
    void placeFolds(const StorySizes& sizes);
    void placeRuler(const StorySizes& sizes);
    void placeLate(const StorySizes& sizes);
    /// Places a label in free space above or below `at`, or drops it if there is none.
    void label(const StorySizes& sizes, const QPointF& at, StoryLabel label, bool isBelow);
    bool isFree(const QRectF& box) const;

    explain::Story m_story;
    std::vector<Stretch> m_stretches;
    std::vector<StoryLane> m_lanes; ///< Sorted by cluster position, with the receiver last.
    std::vector<StoryAxis::Knot> m_knots;
    StoryAxis m_axis;
    std::vector<RunMarkPlace> m_marks;
    std::vector<StoryBar> m_bars;
    std::vector<StoryWay> m_ways;
    std::vector<StoryLabel> m_labels, m_ruler, m_folds;
    std::vector<QRectF> m_taken;
    QLineF m_late;
    QString m_lateText;
};

} // namespace halab::app
