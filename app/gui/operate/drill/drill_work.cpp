#include "gui/operate/drill/drill_work.h"

#include "gui/kit/platform/abilities.h"
#include "gui/kit/platform/aside.h"
#include "gui/kit/platform/engine_thread.h"
#include "gui/kit/widgets/shown_text.h"
#include "lab/live/drill_recording.h"

#include <QCoreApplication>
#include <QElapsedTimer>

#include <utility>

namespace halab::app {

namespace drill_work {

constexpr qint64 pieceMs = 80, newsMs = 250;

/// Calls `step` until it returns true or timeSliceMs has passed, to keep the GUI responsive. Returns true if the work
/// is complete.
bool isDoneInPiece(const std::function<bool()>& step)
{
    QElapsedTimer piece;
    piece.start();
    while (!step())
        if (piece.elapsed() >= pieceMs)
            return false;
    return true;
}

} // namespace drill_work

DrillWork::DrillWork(QObject* parent)
    : QObject(parent)
    , m_isInSteps(!can(Ability::Threads))
{
}

DrillWork::~DrillWork() { drop(); }

std::shared_ptr<DrillWork::Wish> DrillWork::renew(std::shared_ptr<Wish>& wish)
{
    if (wish)
        wish->isWanted = false;
    return wish = std::make_shared<Wish>();
}

void DrillWork::drop()
{
    renew(m_drill);
    renew(m_recording);
}

void DrillWork::stop()
{
    if (m_drill)
        m_drill->isStopped = true;
}

void DrillWork::begin(const deploy::Subject& subject, const lab::drill::Options& options)
{
    drop();
    const auto drill = std::make_shared<deploy::DeploymentDrill>(subject, options);
    const auto tell = [this, drill, wish = m_drill, last = std::make_shared<QElapsedTimer>()](bool isOver) {
        if (!wish->isWanted || (!isOver && last->isValid() && last->elapsed() < drill_work::newsMs))
            return;
        last->start();
        DrillNews news{.drilled = drill->result(),
            .scenario = drill->scenario(),
            .isExplaining = drill->isExplaining(),
            .isOver = isOver};
        callLater(QCoreApplication::instance(), [this, wish, news = std::move(news)] {
            if (wish->isWanted)
                Q_EMIT progressed(news);
        });
    };
    workAsideInSteps([drill, tell, wish = m_drill, isInSteps = m_isInSteps] {
        const auto isCalledOff = [&] { return !wish->isWanted || wish->isStopped; };
        bool isOver = true;
        if (isInSteps && !isCalledOff())
            isOver = drill_work::isDoneInPiece([&] { return drill->advance(); });
        else if (wish->isWanted)
            drill->finish([&] { tell(false); }, isCalledOff);
        tell(isOver);
        return !isOver;
    });
}

void DrillWork::record(const std::shared_ptr<const lab::drill::Scenario>& scenario, const lab::drill::Finding& finding)
{
    const auto steps = std::make_shared<lab::drill::RecordingSteps>();
    workAsideInSteps([this, scenario, finding, steps, wish = renew(m_recording)] {
        auto& step = *steps;
        if (!wish->isWanted)
            return false;
        if (!step) // a simulated world must be created on the thread that uses it
            step = beginRecording(*scenario, finding.run, finding.headline);
        std::optional<Result<std::string>> bytes;
        if (!drill_work::isDoneInPiece([&] { return (bytes = step()).has_value(); }))
            return true;
        step = {};
        if (wish->isWanted)
            callLater(QCoreApplication::instance(), [this, wish, file = std::move(*bytes)] {
                if (wish->isWanted && file)
                    Q_EMIT recorded(QByteArray::fromStdString(*file));
                else if (wish->isWanted)
                    Q_EMIT failed(shownText(file.error().toString()));
            });
        return false;
    });
}

} // namespace halab::app
