#pragma once

// Runs drills and recordings on a worker thread, or in time slices if there are no threads, and reports their progress
// on the GUI thread.

#include "analysis/causes/drilled.h"

#include <QObject>

#include <atomic>
#include <memory>

namespace halab::app {

/// The results of a drill so far.
struct DrillNews {
    deploy::Drilled drilled = {};
    std::shared_ptr<const lab::drill::Scenario> scenario = {};
    /// True while the drill searches for the causes of its findings.
    bool isExplaining = false;
    bool isOver = false; ///< this is the drill's last update
};

class DrillWork : public QObject {
    Q_OBJECT

public:
    explicit DrillWork(QObject* parent);
    ~DrillWork() override;

    /// Forces the time-sliced mode of the browser, even if threads are available.
    void useOneThread() { m_isInSteps = true; }

    /// Starts a drill, and cancels any previous drill or recording.
    void begin(const deploy::Subject& subject, const lab::drill::Options& options);
    /// Stops the drill early. A final update with the partial results still follows.
    void stop();
    /// Records the run of `finding` and emits recorded() or recordingFailed(), unless a later request replaces this
    /// one.
    void record(const std::shared_ptr<const lab::drill::Scenario>& scenario, const lab::drill::Finding& finding);
    /// Cancels the drill and the recording. Neither emits any more signals.
    void drop();

Q_SIGNALS:
    void progressed(const halab::app::DrillNews& news);
    void recorded(const QByteArray& file);
    void failed(const QString& why);

private:
    /// Flags shared with a background job. `isActive` is cleared on cancellation and destruction, so on the GUI thread
    /// it also proves that the runner still exists.
    struct Wish {
        std::atomic<bool> isWanted = true, isStopped = false;
    };
    /// Cancels the job of `token`, then replaces the token with a new one and returns it.
    static std::shared_ptr<Wish> renew(std::shared_ptr<Wish>& wish);

    std::shared_ptr<Wish> m_drill, m_recording;
    bool m_isInSteps;
};

} // namespace halab::app
