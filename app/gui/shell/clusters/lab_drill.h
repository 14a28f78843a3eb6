#pragma once

#include "drill/report.h"
#include "gui/operate/verdict/async_drill_runner.h"
#include "lab/live/drill_recording.h"
#include "verdict/deployment_drill.h"
#include "verdict/drill_input.h"

#include <QObject>

#include <memory>

namespace halab::app {

class DrillPage;
class LabController;
class LiveVerdict;
class RunFiles;
class TemporaryLabFolder;
class WindowPages;

/// Opens the drill page, which tests the displayed cluster against simulated failures. The cluster may be an exercise,
/// the user's own cluster or a watched live cluster.
class LabDrill : public QObject {
    Q_OBJECT

public:
    LabDrill(LabController& controller, WindowPages& pages, RunFiles& runs);

    void show();
    /// Opens the drill page with the finished drill of the side panel.
    void showResult(const DrillUpdate& result);
    /// Opens the drill for a copy of a live cluster.
    void showCopy(const QString& title, const verdict::DrillInput& input);
    DrillPage* page(); ///< Returns the drill page, creating it on first use.
    /// Returns true if the drill page, or the recording of one of its findings, is on screen.
    bool isShown() const;
    LiveVerdict& liveVerdict() const { return *m_liveVerdict; }

    /// Calls `done` with a function that makes the open lab a drill's input, without the short intervals of its timing.
    /// That function is slow, and may run on any thread.
    void fetchInput(const std::function<void(DrillInputMaker)>& done);
    /// Applies the file and flag changes between `before` and `after` to the running lab. Returns false if no lab is
    /// open or the nodes differ in structure, because a running node cannot gain a file, volume or machine.
    bool applyFix(const drill::DrillCluster& before, const drill::DrillCluster& after);
    /// Records the run of `finding` that `begin` starts, and opens the recording if the lab is still shown.
    void watch(const std::function<lab::RecordingSteps()>& begin, const drill::DrillFinding& finding,
        const std::optional<verdict::RootCause>& cause);

Q_SIGNALS:
    void linkRequested(); ///< The user wants a link to the selected finding.

private:
    void open(const QString& title, Result<verdict::DrillInput> input, bool canApplyFixes,
        const DrillUpdate* known = nullptr);
    void openFindingRecording(const QByteArray& recording, const drill::DrillFinding& finding,
        const std::optional<verdict::RootCause>& cause);

    /// Records one trial of an exercise step's drill, and opens the recording.
    void watchTrial(int step, int trial);

    LabController& m_controller;
    WindowPages& m_pages;
    RunFiles& m_runs;
    LiveVerdict* m_liveVerdict;
    DrillPage* m_page = nullptr;
    AsyncDrillRunner* m_trialRecorder = nullptr;
    /// The temporary folder with the recording of the drill run that the user is viewing.
    std::shared_ptr<TemporaryLabFolder> m_folder;
};

} // namespace halab::app
