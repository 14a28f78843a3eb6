#pragma once

// The runs of one lab. A student creates a new run by going back in time and acting differently. Only a run's actions
// (lab/journal) and marks are stored, so the run is replayed whenever it is shown again.

#include "exercise/snapshot.h"
#include "gui/workspace/runs/comparison.h"
#include "lab/journal/journal.h"

#include <QObject>

namespace halab::app {

/// The exercise step in which a “What if” run acts differently. Both fields are empty for other runs.
struct WhatIfStep {
    QString id{}, title{};
};

/// One run of a lab: the first one, or a branch of another run.
struct LabRunBranch {
    QString name{};
    int parent = -1; ///< Index of the run that this one branched from; -1 if it starts at the beginning of the lab.
    /// The lab time at which this run diverges from its parent run, measured from the start of the lab.
    Duration branchOffset{};
    /// True if this run is played automatically or replays somebody else's actions. Such a run does not count as the
    /// student's progress.
    bool isPlayback = false;
    WhatIfStep whatIfStep{};
    RunMarks marks{};
    Time end = zeroTime;
    lab::journal::Journal journal{}; ///< The run's actions, saved when the student switched to another run.
    lab::journal::JournalPosition position{}; ///< The journal position at which the student switched to another run.
};

/// Holds all runs of the open lab and tracks which one is current.
class Runs : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

    static constexpr int runsMax = 12;
    /// Maximum number of events stored per run for comparing runs. Later events are not compared.
    static constexpr std::size_t marksMax = 5000;

    const std::vector<LabRunBranch>& all() const { return m_runs; }
    const LabRunBranch& at(int index) const { return m_runs.at(std::size_t(index)); }
    int count() const { return int(m_runs.size()); }
    int current() const { return m_current; }
    Time start() const { return m_start; }
    bool isFull() const { return count() >= runsMax; }

    /// Resets to a single empty run. Called when a lab is opened or restarted.
    void reset();
    /// Stores what is needed to restore the current run later.
    void saveCurrent(const lab::journal::Journal& journal, const lab::journal::JournalPosition& position);
    /// Creates a run that branches off the current one at `branchOffset`, and makes it current.
    void branch(Duration branchOffset);
    /// Marks the current run as played by the lab rather than by the student, and renames it.
    void markAsPlayback(const QString& name, const WhatIfStep& step = {});
    /// Makes the run at `index` the current run. Clears the run's list of notable events (`marks`), which is filled
    /// again while the run is replayed.
    void switchTo(int index);
    /// State of the current run. After branch() and switchTo() the run is replayed, and its list of events is
    /// incomplete until the state is Ready.
    enum class RestoreState { Ready, Restoring, Failed };
    RestoreState restoreState() const { return m_restoreState; }
    /// Records that the current run has been restored and can be compared, or that restoring it failed.
    void setRestoreState(RestoreState state);
    void rename(int index, const QString& name);
    /// Removes a run, unless it is the current one. Its branches become branches of its parent.
    void remove(int index);

    // These record the progress of the current run. While it is being restored, its events arrive again from the
    // beginning.
    void addEvents(const lab::EventBatch& events);
    void setTimeRange(Time start, Time end);

    /// Returns the index of the run to compare run `index` with, or -1 if there is only one run. The current run is
    /// compared with its parent, or with another run if it has no parent. All other runs are compared with the current
    /// run.
    int counterpartOf(int index) const;
    /// Returns whichever of the runs `first` and `second` is a “What if” variation and not an ancestor of the other. If
    /// both are, returns the run that branches off earlier. Returns nullptr if neither is.
    const LabRunBranch* whatIfBetween(int first, int second) const;
    /// Returns the time up to which run `index` is compared with another run. `whatIf` is a run that tries a variation
    /// of one exercise step, or nullptr. If it is set, the comparison stops at the end of that step. Otherwise it stops
    /// at the end of run `index`.
    Time comparisonEnd(int index, const LabRunBranch* whatIf) const;

Q_SIGNALS:
    void changed(); ///< The list of runs, a name, the current run or its restore state has changed.
    /// Emitted when the current run gains important events (RunMark) or its end time changes.
    void currentRunAdvanced();

private:
    bool descendsFrom(int index, int ancestor) const;

    std::vector<LabRunBranch> m_runs{LabRunBranch{}};
    int m_current = 0;
    RestoreState m_restoreState = RestoreState::Ready;
    int m_createdCount = 1; ///< Number of runs created so far, so that the numbers in default names are never reused.
    Time m_start = zeroTime;
};

} // namespace halab::app
