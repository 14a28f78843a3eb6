#pragma once

// A story of notifications as a picture: a line a member, what it did as marks, what it was at as bars, and the
// messages on the receiver's line. Pure geometry, by which it is painted and clicked.

#include "explain/story.h"
#include "gui/views/story/story_axis.h"

#include <QFont>
#include <QLineF>
#include <QRectF>
#include <QString>

#include <vector>

namespace halab::app {

/// What a member was at between two moments.
struct Stretch {
    enum class Doing { Gathers, Waits, Retries, Tells, Sleeps };

    std::string member;
    Time from = zeroTime, until = zeroTime;
    Doing doing = Doing::Gathers;
    bool isObserved = false; ///< nodes that run here tell it; from logs it is concluded
    QString text, brief; ///< in the bar, where there is room

    static QString meaning(Doing doing); ///< the name of its colour
};

/// In order of time for each member.
std::vector<Stretch> stretchesOf(const explain::Story& story);

struct StoryLane {
    std::string name; ///< empty: an Alertmanager whose log is not at hand
    bool isReceiver = false;
    int position = -1;
    qreal y = 0;
};

/// Words beside a mark, where there was room.
struct StoryLabel {
    QString text;
    QRectF box{};
    QString meaning{};
    bool isObserved = true; ///< as what it speaks of
};

struct RunMarkPlace {
    int moment = 0; ///< of the story
    int lane = 0;
    QPointF at;
};

struct StoryBar {
    int stretch = 0;
    QRectF box;
    QRectF free; ///< the widest part of it in which nothing else stands
    QString text; ///< there, as much as there is room for
};

/// A message on its way to the receiver, or a log entry to another member.
struct StoryWay {
    QLineF line;
    bool isEntry = false; ///< of a notification log
    bool isResolved = false;
};

struct StorySizes {
    qreal left = 150, right = 900; ///< where time begins and ends
    qreal top = 34; ///< the ruler
    qreal pitch = 92, bar = 22, mark = 17;
    QFont font;
};

class StoryPicture {
public:
    StoryPicture() = default;
    explicit StoryPicture(const explain::Story& story, const std::vector<std::string>& members);

    /// Puts everything into its place; `from` to `until` is shown.
    void arrange(const StorySizes& sizes, Time from, Time until);

    const std::vector<StoryLane>& lanes() const { return m_lanes; }
    const std::vector<RunMarkPlace>& marks() const { return m_marks; }
    const std::vector<Stretch>& stretches() const { return m_stretches; }
    const std::vector<StoryBar>& bars() const { return m_bars; }
    const std::vector<StoryWay>& ways() const { return m_ways; }
    const std::vector<StoryLabel>& labels() const { return m_labels; }
    const std::vector<StoryLabel>& ruler() const { return m_ruler; }
    const std::vector<StoryLabel>& folds() const { return m_folds; } ///< how much is left out there
    const StoryAxis& axis() const { return m_axis; }
    /// From the look into the log to the entry that came too late; null: there is none.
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
    /// Above or below, where nothing else stands; else not at all.
    void label(const StorySizes& sizes, const QPointF& at, StoryLabel label, bool isBelow);
    bool isFree(const QRectF& box) const;

    explain::Story m_story;
    std::vector<Stretch> m_stretches;
    std::vector<StoryLane> m_lanes; ///< by position, the receiver last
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
