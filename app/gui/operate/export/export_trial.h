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

    /// Cancels the previous trial and schedules a new one after a short delay, in case the settings change again. If
    /// `waitsForStart` is true, the trial only runs when start() is called.
    void prepare(deploy::Export what, bool waits);
    /// Starts the trial now, unless it is already running.
    void begin();
    void end();

Q_SIGNALS:
    void progressed(const QString& sentence);
    void finished(const halab::deploy::Export& tried);

private:
    deploy::Export m_export;
    QTimer m_pause;
    /// shared with the running trial and cleared to cancel it; nullptr while idle
    std::shared_ptr<std::atomic<bool>> m_isWanted;
};

} // namespace halab::app
