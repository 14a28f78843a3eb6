#pragma once

// The plan of a course day: which exercises, when, and the breaks between them. It is kept in the settings, for today
// and for the next course. What has begun stands first, in the order in which it really began.

#include <QDateTime>
#include <QList>
#include <QString>

namespace halab::app {

struct PlanItem {
    QString lab = {}; ///< its id; empty: a break
    int minutes = 0;
    QDateTime begunAt = {}; ///< invalid: not yet

    bool isBreak() const { return lab.isEmpty(); }
    bool operator==(const PlanItem&) const = default;
};

class DayPlan {
public:
    static constexpr int itemsMax = 60, minutesMax = 240;

    QString course = {}; ///< as the teacher calls it
    QTime start{9, 0};

    const QList<PlanItem>& items() const { return m_items; }
    /// The place of what the class does now; -1: nothing has begun. Behind it comes what is left to do.
    int current() const;
    int next() const { return current() + 1; }
    bool hasNext() const { return next() < m_items.size(); }

    /// When each item begins: as it did, or as it will if everything takes as long as planned from now on.
    QList<QDateTime> times(const QDateTime& now) const;
    /// When the current item is over by plan; invalid where there is none.
    QDateTime currentEnd() const;
    /// When all is over.
    QDateTime end(const QDateTime& now) const;

    void add(const PlanItem& item);
    void setMinutes(int place, int minutes);
    /// Only what has not begun can be moved or taken out. Returns where it is afterwards.
    int move(int from, int to);
    void remove(int place);
    /// The next item begins.
    void beginNext(const QDateTime& now);
    /// An exercise begins, also where the plan has it later or not at all.
    void begin(const QString& lab, int minutes, const QDateTime& now);

    /// The kept one; on another day nothing of it has begun.
    static DayPlan load(const QDate& today);
    void save() const;
    static bool isKept(); ///< somebody has made one

    bool operator==(const DayPlan&) const = default;

private:
    QList<PlanItem> m_items;
};

} // namespace halab::app
