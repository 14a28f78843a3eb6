#pragma once

// The runs of one lab that a student has made by changing the past. Nothing of a run is kept but what was done in it
// (lab/journal) and its marks: it is repeated when somebody wants to see it again.

#include "exercise/snapshot.h"
#include "gui/workspace/runs/comparison.h"
#include "lab/journal/journal.h"

#include <QObject>

namespace halab::app {

/// In which a “What if” does something else; empty: none does.
struct TriedStep {
    QString id{}, title{};
};

struct Run {
    QString name{};
    int parent = -1; ///< −1: it begins with the lab
    Duration from{}; ///< since the lab began: where it left its parent
    bool isTried = false; ///< the lab plays it, or somebody has played it before: it is no progress of the student's
    TriedStep step{};
    RunMarks marks{};
    Time end = zeroTime;
    lab::journal::Journal journal{}; ///< of one that was left
    lab::journal::Place place{}; ///< where it was left
};

class Runs : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

    static constexpr int runsMax = 12;
    static constexpr std::size_t marksMax = 5000; ///< of each; what comes later is not compared

    const std::vector<Run>& all() const { return m_runs; }
    const Run& at(int index) const { return m_runs.at(std::size_t(index)); }
    int count() const { return int(m_runs.size()); }
    int current() const { return m_current; }
    Time start() const { return m_start; }
    bool isFull() const { return count() >= runsMax; }

    /// Another lab, or the same anew: one run, in which nothing has happened.
    void begin();
    /// Keeps what is needed to come back to the current one.
    void leave(const lab::journal::Journal& journal, const lab::journal::Place& place);
    /// A new run that leaves the current one there, and is the current one from now on.
    void branch(Duration from);
    /// The current one is played by the lab, and called so.
    void markTried(const QString& name, const TriedStep& step = {});
    /// An old one goes on.
    void goTo(int index);
    /// After branch() and goTo() the current one comes back: what is known of it is only its beginning.
    enum class Current { Here, ComesBack, Lost };
    Current currentIs() const { return m_currentIs; }
    /// It is whole again and can be compared, or it could not be brought back.
    void noteCurrent(Current is);
    void rename(int index, const QString& name);
    /// Not the current one. Those that left it leave its parent instead.
    void remove(int index);

    // What happens in the current one. While it comes back it is told from its beginning.
    void add(const lab::EventBatch& events);
    void setEnd(Time start, Time end);

    /// The run that `index` is compared with: the one that it left, or else the current one.
    int counterpartOf(int index) const;
    /// The “What if” with which these two part; null: they part in another way.
    const Run* trialBetween(int one, int other) const;
    /// Until when a run counts beside the others: where there is a trial, only its step does.
    Time countedUntil(int index, const Run* trial) const;

Q_SIGNALS:
    void changed(); ///< runs, names, which is the current one
    void grown(); ///< more has happened

private:
    bool comesFrom(int index, int other) const;

    std::vector<Run> m_runs{Run{}};
    int m_current = 0;
    Current m_currentIs = Current::Here;
    int m_made = 1; ///< numbers of names are not given twice
    Time m_start = zeroTime;
};

} // namespace halab::app
