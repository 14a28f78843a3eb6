#pragma once

// Runs drills and recordings on a worker thread, or in time slices if there are no threads, and reports their progress
// on the GUI thread.

#include "lab/live/drill_recording.h"
#include "verdict/deployment_drill.h"

#include <QObject>

#include <atomic>
#include <functional>
#include <memory>

namespace halab::app {

/// The results of a drill so far.
struct DrillUpdate {
    verdict::DeploymentDrillResult result = {};
    std::shared_ptr<const drill::Scenario> scenario = {};
    std::shared_ptr<const verdict::DrillInput> input = {}; ///< nullptr if it could not be made.
    /// True while the drill searches for the causes of its findings.
    bool isExplaining = false;
    bool isFinished = false; ///< this is the drill's last update
};

using DrillInputMaker = std::function<Result<verdict::DrillInput>()>;

class AsyncDrillRunner : public QObject {
    Q_OBJECT

public:
    explicit AsyncDrillRunner(QObject* parent);
    ~AsyncDrillRunner() override;

    /// Makes drills run in short time slices on the calling thread, as in the browser build, even if threads are
    /// available.
    void useOneThread() { m_isTimeSliced = true; }

    /// Makes the runner keep the results of its latest complete drills, and report one at once if its input returns.
    void rememberResults();

    /// Starts a drill, and cancels any previous drill or recording. `makeInput` is called in the background. If it
    /// fails, the only update has its error as the headline.
    void start(DrillInputMaker makeInput, const drill::DrillOptions& options);
    /// Stops the drill early. A final update with the partial results still follows.
    void stop();
    /// Records the run that `begin` starts in the background, then emits recorded() or recordingFailed(). A later
    /// call cancels an unfinished recording, which then emits no signal.
    void record(const std::function<lab::RecordingSteps()>& begin);
    /// Cancels the running drill and any unfinished record() call. No more signals are emitted for either.
    void cancel();

Q_SIGNALS:
    void progressed(const halab::app::DrillUpdate& update);
    void recorded(const QByteArray& file);
    void recordingFailed(const QString& error);

private:
    /// Flags shared with a background job. `isActive` is cleared when the job is cancelled or the runner is destroyed.
    /// On the GUI thread, a true `isActive` therefore means that the runner still exists.
    struct JobToken {
        std::atomic<bool> isActive = true, isStopRequested = false;
    };
    /// Cancels the job of `token`, then replaces the token with a new one and returns it.
    static std::shared_ptr<JobToken> renewToken(std::shared_ptr<JobToken>& token);

    class ResultCache;

    std::shared_ptr<ResultCache> m_results; ///< nullptr unless rememberResults() was called.
    std::shared_ptr<JobToken> m_drillToken, m_recordingToken;
    bool m_isTimeSliced;
};

} // namespace halab::app
