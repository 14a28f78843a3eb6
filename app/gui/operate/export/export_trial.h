#pragma once

// A progress bar that runs an export's trial in the background. The trial tests the exported files against their
// promises in a simulation.

#include "export/target.h"

#include <QProgressBar>
#include <QTimer>

#include <atomic>
#include <memory>

namespace halab::app {

class ExportTrial : public QProgressBar {
    Q_OBJECT

public:
    explicit ExportTrial(QWidget* parent);
    ~ExportTrial() override;

    /// Schedules a simulated test of `exported` and cancels the previous test. The test starts after a short delay, in
    /// case the settings change again. If `waitsForStart` is true, the test runs only when start() is called.
    void prepare(exports::ExportResult exported, bool waitsForStart);
    /// Starts the simulated test of the exported files now, unless the test is already running.
    void start();
    void cancel();

Q_SIGNALS:
    void progressed(const QString& status);
    void finished(const halab::exports::ExportResult& result);

private:
    exports::ExportResult m_export;
    QTimer m_startTimer;
    /// A flag shared with the running simulated test of the export. Setting the flag to false cancels the test. nullptr
    /// while no test is running.
    std::shared_ptr<std::atomic<bool>> m_isActive;
};

} // namespace halab::app
