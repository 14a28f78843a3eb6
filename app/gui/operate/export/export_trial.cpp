#include "gui/operate/export/export_trial.h"

#include "export_trial/export_trial.h"
#include "gui/kit/platform/async.h"
#include "gui/kit/platform/engine_thread.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QCoreApplication>

#include <utility>

namespace halab::app {

ExportTrial::ExportTrial(QWidget* parent)
    : QProgressBar(parent)
{
    constexpr auto startDelay = std::chrono::milliseconds{400};
    setObjectName(QStringLiteral("exportTrial"));
    setAccessibleName(tr("Progress of the trial"));
    setTextVisible(false);
    hide();
    m_startTimer.setSingleShot(true);
    m_startTimer.setInterval(startDelay);
    connect(&m_startTimer, &QTimer::timeout, this, &ExportTrial::start);
}

ExportTrial::~ExportTrial()
{
    if (m_isActive)
        *m_isActive = false;
}

void ExportTrial::prepare(exports::ExportResult exported, bool waitsForStart)
{
    cancel();
    m_export = std::move(exported);
    if (!waitsForStart)
        m_startTimer.start();
}

void ExportTrial::cancel()
{
    m_startTimer.stop();
    if (const auto isActive = std::exchange(m_isActive, {}))
        *isActive = false;
    hide();
}

void ExportTrial::start()
{
    if (m_isActive)
        return;
    m_startTimer.stop();
    m_isActive = std::make_shared<std::atomic<bool>>(true);
    setRange(0, int(m_export.trialPlan.promises.size()));
    setValue(0);
    show();
    // The destructor clears the flag, so on the GUI thread a set flag proves that `this` is still valid.
    auto reportProgress = [this, isActive = m_isActive, lastReported = std::size_t{0}](
                              exports::ExportPromise promise, std::size_t done, std::size_t total) mutable {
        if (*isActive && std::exchange(lastReported, done + 1) != done + 1)
            callLater(QCoreApplication::instance(), [this, isActive, promise, done, total] {
                if (!*isActive)
                    return;
                setValue(int(done));
                Q_EMIT progressed(tr("Trying %1 of %2: %3")
                                      .arg(done + 1)
                                      .arg(total)
                                      .arg(sanitizeText(exports::describePromise(promise))));
            });
        return isActive->load();
    };
    runAsyncInSteps(
        [this, isActive = m_isActive, step = export_trial::beginExportTrial(m_export, std::move(reportProgress))] {
            auto result = *isActive ? step() : std::nullopt;
            if (!result)
                return isActive->load();
            callLater(QCoreApplication::instance(), [this, isActive, result = std::move(*result)] {
                if (!*isActive)
                    return;
                cancel();
                Q_EMIT finished(result);
            });
            return false;
        });
}

} // namespace halab::app
