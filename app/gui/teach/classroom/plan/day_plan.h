#pragma once

// The plan of a course day: the exercises, their times and the breaks between them. It is saved in the settings and can
// be reused for the next course. Items that have started come first, in the order in which they actually started.

#include <QDateTime>
#include <QList>
#include <QString>

namespace halab::app {

/// One exercise or break in a DayPlan.
struct PlanItem {
    QString lab = {}; ///< Lab ID; empty for a break.
    int minutes = 0;
    QDateTime begunAt = {}; ///< When this exercise or break started. Invalid if it has not started yet.

    bool isBreak() const { return lab.isEmpty(); }
    bool operator==(const PlanItem&) const = default;
};

class DayPlan {
public:
    static constexpr int itemsMax = 60, minutesMax = 240;

    QString course = {}; ///< Course title chosen by the teacher.
    QTime start{9, 0};

    const QList<PlanItem>& items() const { return m_items; }
    /// Returns the index of the item in progress, or -1 if none has started.
    int current() const;
    int next() const { return current() + 1; }
    bool hasNext() const { return next() < m_items.size(); }

    /// Returns the start time of each item. Items that have started report their actual time. The other times are
    /// estimated from the planned durations.
    QList<QDateTime> startTimes(const QDateTime& now) const;
    /// Returns the planned end of the current item, or an invalid time if there is none.
    QDateTime currentEnd() const;
    /// Returns the estimated end of the last item, or an invalid time if the plan is empty.
    QDateTime end(const QDateTime& now) const;

    void add(const PlanItem& item);
    void setMinutes(int index, int minutes);
    /// Moves an item and returns its new index. Items that have started can be neither moved nor removed.
    int move(int from, int to);
    void remove(int index);
    /// Marks the next item as started at `now`.
    void beginNext(const QDateTime& now);
    /// Marks the exercise `lab` as started at `now`, making it the plan's current item. If `lab` was planned for later,
    /// it moves to the current position. If it was not planned, it is inserted with a duration of `minutes`. If
    /// `lab` is already the current item, it starts again only if its planned end is more than 30 minutes ago.
    /// If the day opens with a planned exercise, that exercise's time does not run before `start`.
    void begin(const QString& lab, int minutes, const QDateTime& now);

    /// Loads the saved plan. Start times from days other than `today` are dropped.
    static DayPlan load(const QDate& today);
    void save() const;
    static bool hasSavedPlan();

    bool operator==(const DayPlan&) const = default;

private:
    QList<PlanItem> m_items;
};

} // namespace halab::app
