#include "gui/operate/export/export_trial.h"

#include "analysis/trial/tried_export.h"
#include "gui/kit/platform/aside.h"
#include "gui/kit/platform/engine_thread.h"
#include "gui/kit/widgets/shown_text.h"

#include <QCoreApplication>

#include <utility>

namespace halab::app {

ExportTrial::ExportTrial(QWidget* parent)
    : QProgressBar(parent)
{
    constexpr auto pause = std::chrono::milliseconds{400};
    setObjectName(QStringLiteral("exportTrial"));
    setAccessibleName(tr("Progress of the trial"));
    setTextVisible(false);
    hide();
    m_pause.setSingleShot(true);
    m_pause.setInterval(pause);
    connect(&m_pause, &QTimer::timeout, this, &ExportTrial::begin);
}

ExportTrial::~ExportTrial()
{
    if (m_isWanted)
        *m_isWanted = false;
}

void ExportTrial::prepare(deploy::Export what, bool waits)
{
    end();
    m_export = std::move(what);
    if (!waits)
        m_pause.start();
}

void ExportTrial::end()
{
    m_pause.stop();
    if (const auto isWanted = std::exchange(m_isWanted, {}))
        *isWanted = false;
    hide();
}

void ExportTrial::begin()
{
    if (m_isWanted)
        return;
    m_pause.stop();
    m_isWanted = std::make_shared<std::atomic<bool>>(true);
    setRange(0, int(m_export.trial.promises.size()));
    setValue(0);
    show();
    // The destructor clears the flag, so on the GUI thread a set flag proves that `this` is still valid.
    auto tell = [this, isWanted = m_isWanted, said = std::size_t{0}](
                    deploy::Promise now, std::size_t done, std::size_t all) mutable {
        if (*isWanted && std::exchange(said, done + 1) != done + 1)
            callLater(QCoreApplication::instance(), [this, isWanted, now, done, all] {
                if (!*isWanted)
                    return;
                setValue(int(done));
                Q_EMIT progressed(
                    tr("Trying %1 of %2: %3").arg(done + 1).arg(all).arg(shownText(deploy::sentenceOf(now))));
            });
        return isWanted->load();
    };
    workAsideInSteps([this, isWanted = m_isWanted, step = deploy::triedInSteps(m_export, std::move(tell))] {
        auto result = *isWanted ? step() : std::nullopt;
        if (!result)
            return isWanted->load();
        callLater(QCoreApplication::instance(), [this, isWanted, result = std::move(*result)] {
            if (!*isWanted)
                return;
            end();
            Q_EMIT finished(result);
        });
        return false;
    });
}

} // namespace halab::app
