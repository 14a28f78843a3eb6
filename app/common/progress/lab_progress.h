#pragma once

// The student's stored progress per lab, which the window and the terminal share.

#include "common/drafts/write_failure.h"
#include "exercise/lab_command.h"
#include "exercise/snapshot.h"

#include <QDateTime>
#include <QMap>
#include <QString>

#include <algorithm>
#include <functional>
#include <string>

namespace halab::app {

/// A student's progress in one lab, stored in the settings.
struct LabProgress {
    static constexpr int defaultPassPoints = 70;

    /// The best score of the finished runs, or of the unfinished runs if none was finished. -1 if not started.
    int score = -1;
    bool finished = false; ///< finished at least once, with any score
    QString step; ///< title of the step at which the student stopped
    /// True if a saved run exists, so that the student can resume the lab at `step` (see saved_runs.h).
    bool hasSavedRun = false;
    int savedRunScore = 0;
    QDateTime finishedAt = {}; ///< most recent finish; invalid if an older version didn't record it

    /// For a lab with incidents: each cause that the student has solved, with the fewest hints that it took.
    QMap<QString, int> solvedCauses = {};
    /// The shortest time for each of them, in seconds. A cause that release 1.5 has stored has none.
    QMap<QString, int> causeSeconds = {};

    /// Adds the solved causes of `other`. Returns true if one is new, or took fewer hints or less time.
    bool addSolvedCauses(const LabProgress& other);
    /// Returns the points that the start page shows. Those of an unfinished lab are the ones that it continues with.
    int displayedScore() const { return hasSavedRun && !finished ? savedRunScore : std::max(0, score); }
    bool isPassed(int passPoints = defaultPassPoints) const { return finished && score >= passPoints; }

    static LabProgress load(const QString& labId);
    /// Saves this progress, but keeps an earlier result if that result is better. If this run is unfinished, `labId`
    /// becomes the lab that recentUnfinishedLabId() returns. If the run is finished, that stored lab ID is cleared.
    void save(const QString& labId) const;
    /// Writes these values to the settings without comparing them to the stored ones.
    void overwrite(const QString& labId) const;
    /// Returns the id of the most recently used lab if it is unfinished and was used in the 24 hours before `now`.
    /// Otherwise returns an empty string.
    static QString recentUnfinishedLabId(const QDateTime& now = QDateTime::currentDateTime());
};

/// Stores the progress of one running lesson: its score, its finished steps, and the way in which a challenge was won.
class ProgressRecorder {
public:
    /// `warn` shows a sentence to the student when the writes begin to fail.
    explicit ProgressRecorder(const std::function<void(const std::string&)>& warn);

    /// Writes if the step, its edits or the score have changed since the last call. `hasStartedOver` lets this run
    /// replace a saved run that got further. Returns true if it wrote.
    bool record(const QString& labId, const lab::Snapshot& snapshot, bool hasStartedOver);
    bool isFailing() const { return m_failures.isFailing(); }

private:
    struct RecordedState {
        QString labId, step;
        int score = 0, hintCost = 0;
        bool isFinished = false, hasFailed = false;
        std::shared_ptr<const std::vector<lab::LabCommand>> edits;

        bool operator==(const RecordedState&) const = default;
    };

    RecordedState m_recordedState;
    WriteFailureReporter m_failures;
};

} // namespace halab::app
