#pragma once

// A progress bar that runs an export's trial in the background. The trial gives the exported files their verdict.

#include "export/target.h"
#include "gui/operate/verdict/async_drill_runner.h"

#include <QProgressBar>
#include <QTimer>

namespace halab::app {

class ExportTrial : public QProgressBar {
    Q_OBJECT

public:
    explicit ExportTrial(QWidget* parent);

    /// Schedules a simulated test of `exported` and cancels the previous test. The test starts after a short delay, in
    /// case the settings change again.
    void prepare(exports::ExportResult exported);
    /// Starts the simulated test of the exported files now, unless the test is already running.
    void start();
    void cancel();

Q_SIGNALS:
    void progressed(const QString& status);
    void finished(const halab::exports::ExportResult& result);

private:
    void showProgress(const DrillUpdate& update);

    exports::ExportResult m_export;
    QTimer m_startTimer;
    AsyncDrillRunner m_runner{nullptr};
    bool m_isRunning = false;
};

} // namespace halab::app
