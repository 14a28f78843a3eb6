#include "gui/operate/verdict/async_drill_runner.h"

#include "gui/kit/platform/async.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/engine_thread.h"
#include "gui/kit/widgets/text/display_text.h"
#include "rootcause/judge.h"

#include <QCoreApplication>
#include <QElapsedTimer>

#include <optional>
#include <utility>

namespace halab::app {

namespace {

constexpr qint64 timeSliceMs = 80, updateIntervalMs = 250;

/// Calls `step` until it returns true or timeSliceMs has passed, to keep the GUI responsive. Returns true if the work
/// is complete.
bool runTimeSlice(const std::function<bool()>& step)
{
    QElapsedTimer timer;
    timer.start();
    while (!step())
        if (timer.elapsed() >= timeSliceMs)
            return false;
    return true;
}

} // namespace

AsyncDrillRunner::AsyncDrillRunner(QObject* parent)
    : QObject(parent)
    , m_isTimeSliced(!hasCapability(Capability::Threads))
{
}

AsyncDrillRunner::~AsyncDrillRunner() { cancel(); }

std::shared_ptr<AsyncDrillRunner::JobToken> AsyncDrillRunner::renewToken(std::shared_ptr<JobToken>& token)
{
    if (token)
        token->isActive = false;
    return token = std::make_shared<JobToken>();
}

void AsyncDrillRunner::cancel()
{
    renewToken(m_drillToken);
    renewToken(m_recordingToken);
}

void AsyncDrillRunner::stop()
{
    if (m_drillToken)
        m_drillToken->isStopRequested = true;
}

void AsyncDrillRunner::start(DrillInputMaker makeInput, const drill::DrillOptions& options)
{
    struct Job {
        std::shared_ptr<const rootcause::DrillInput> input;
        std::optional<rootcause::DeploymentDrill> drill;
        QElapsedTimer sinceLastUpdate;
    };
    cancel();
    const auto job = std::make_shared<Job>();
    const auto post = [this, token = m_drillToken](DrillUpdate update) {
        if (token->isActive)
            callLater(QCoreApplication::instance(), [this, token, update = std::move(update)] {
                if (token->isActive)
                    Q_EMIT progressed(update);
            });
    };
    const auto postProgress = [job, post, token = m_drillToken](bool isFinished) {
        if (!token->isActive ||
            (!isFinished && job->sinceLastUpdate.isValid() && job->sinceLastUpdate.elapsed() < updateIntervalMs))
            return;
        job->sinceLastUpdate.start();
        post({.result = job->drill->result(),
            .scenario = job->drill->scenario(),
            .input = job->input,
            .isExplaining = job->drill->isAnalyzing(),
            .isFinished = isFinished});
    };
    runAsyncInSteps([job, post, postProgress, options, makeInput = std::move(makeInput), token = m_drillToken,
                        isTimeSliced = m_isTimeSliced] {
        if (!token->isActive)
            return false;
        if (!job->drill) {
            auto input = makeInput();
            if (!input) {
                post({.result = rootcause::resultOfError(input.error()), .isFinished = true});
                return false;
            }
            job->input = std::make_shared<const rootcause::DrillInput>(*input);
            job->drill.emplace(std::move(*input), options);
            return true;
        }
        const auto isCancelled = [&] { return !token->isActive || token->isStopRequested; };
        bool isFinished = true;
        if (isTimeSliced && !isCancelled())
            isFinished = runTimeSlice([&] { return job->drill->advance(); });
        else
            job->drill->finish([&] { postProgress(false); }, isCancelled);
        postProgress(isFinished);
        return !isFinished;
    });
}

void AsyncDrillRunner::record(const std::function<lab::RecordingSteps()>& begin)
{
    const auto steps = std::make_shared<lab::RecordingSteps>();
    runAsyncInSteps([this, begin, steps, token = renewToken(m_recordingToken)] {
        auto& step = *steps;
        if (!token->isActive)
            return false;
        if (!step) // a simulated world must be created on the thread that uses it
            step = begin();
        std::optional<Result<std::string>> bytes;
        if (!runTimeSlice([&] { return (bytes = step()).has_value(); }))
            return true;
        step = {};
        if (token->isActive)
            callLater(QCoreApplication::instance(), [this, token, file = std::move(*bytes)] {
                if (token->isActive && file)
                    Q_EMIT recorded(QByteArray::fromStdString(*file));
                else if (token->isActive)
                    Q_EMIT recordingFailed(sanitizeText(file.error().toString()));
            });
        return false;
    });
}

} // namespace halab::app
