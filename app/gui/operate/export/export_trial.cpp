#include "gui/operate/export/export_trial.h"

#include "verdict/export_trial.h"

#include <utility>

namespace halab::app {

ExportTrial::ExportTrial(QWidget* parent)
    : QProgressBar(parent)
{
    constexpr auto startDelay = std::chrono::milliseconds{400};
    setObjectName(QStringLiteral("exportTrial"));
    setAccessibleName(tr("Progress of the drill"));
    setTextVisible(false);
    hide();
    m_startTimer.setSingleShot(true);
    m_startTimer.setInterval(startDelay);
    connect(&m_startTimer, &QTimer::timeout, this, &ExportTrial::start);
    connect(&m_runner, &AsyncDrillRunner::progressed, this, &ExportTrial::showProgress);
}

void ExportTrial::prepare(exports::ExportResult exported)
{
    cancel();
    m_export = std::move(exported);
    m_startTimer.start();
}

void ExportTrial::cancel()
{
    m_startTimer.stop();
    m_runner.cancel();
    m_isRunning = false;
    hide();
}

void ExportTrial::start()
{
    if (std::exchange(m_isRunning, true))
        return;
    m_startTimer.stop();
    setRange(0, 1);
    setValue(0);
    show();
    m_runner.start(
        [exported = m_export] { return verdict::makeTrialInput(exported); }, optionsFor(verdict::trialDepth));
}

void ExportTrial::showProgress(const DrillUpdate& update)
{
    if (update.isFinished) {
        cancel();
        return Q_EMIT finished(verdict::withVerdict(m_export, makeVerdict(update.result)));
    }
    const drill::DrillReport& report = update.result.report;
    setRange(0, int(report.runs));
    setValue(int(report.runsDone));
    Q_EMIT progressed(tr("Simulating failures: %1 of %2 runs").arg(report.runsDone).arg(report.runs));
}

} // namespace halab::app
