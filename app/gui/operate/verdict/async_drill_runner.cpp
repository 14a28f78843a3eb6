#include "gui/operate/verdict/async_drill_runner.h"

#include "base/hash.h"
#include "drill/run_cache.h"
#include "gui/kit/platform/async.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/engine_thread.h"
#include "gui/kit/widgets/text/display_text.h"
#include "verdict/judge.h"

#include <QCache>
#include <QCoreApplication>
#include <QElapsedTimer>

#include <mutex>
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

/// Returns a key that is equal for inputs with the same result.
QByteArray makeResultKey(const verdict::DrillInput& input, const drill::DrillOptions& options)
{
    std::string out = digestDrillInputs(input.cluster, options) + digestDrillInputs(input.ownCluster(), options);
    for (const auto& [name, text] : input.source.files) // the result quotes their lines
        out += sha256Hex(name) + sha256Hex(text);
    return QByteArray::fromStdString(out);
}

} // namespace

/// The last updates of complete drills. The jobs of a runner use it from their threads.
class AsyncDrillRunner::ResultCache {
public:
    std::optional<DrillUpdate> find(const QByteArray& key)
    {
        const std::scoped_lock lock(m_mutex);
        const DrillUpdate* found = m_updates.object(key);
        return found == nullptr ? std::nullopt : std::optional(*found);
    }
    void store(const QByteArray& key, const DrillUpdate& update)
    {
        const std::scoped_lock lock(m_mutex);
        m_updates.insert(key, std::make_unique<DrillUpdate>(update).release());
    }

private:
    static constexpr qsizetype updatesMax = 16;

    std::mutex m_mutex;
    QCache<QByteArray, DrillUpdate> m_updates{updatesMax};
};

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

void AsyncDrillRunner::rememberResults() { m_results = std::make_shared<ResultCache>(); }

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
        std::shared_ptr<const verdict::DrillInput> input;
        std::optional<verdict::DeploymentDrill> drill;
        QElapsedTimer sinceLastUpdate;
        QByteArray resultKey;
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
    const auto postProgress = [job, post, token = m_drillToken, results = m_results](bool isFinished) {
        if (!token->isActive ||
            (!isFinished && job->sinceLastUpdate.isValid() && job->sinceLastUpdate.elapsed() < updateIntervalMs))
            return;
        job->sinceLastUpdate.start();
        DrillUpdate update{.result = job->drill->result(),
            .scenario = job->drill->scenario(),
            .input = job->input,
            .isExplaining = job->drill->isAnalyzing(),
            .isFinished = isFinished};
        if (results && isFinished && !token->isStopRequested)
            results->store(job->resultKey, update);
        post(std::move(update));
    };
    runAsyncInSteps([job, post, postProgress, options, makeInput = std::move(makeInput), token = m_drillToken,
                        results = m_results, isTimeSliced = m_isTimeSliced] {
        if (!token->isActive)
            return false;
        if (!job->drill) {
            auto input = makeInput();
            if (!input) {
                post({.result = verdict::resultOfError(input.error()), .isFinished = true});
                return false;
            }
            job->input = std::make_shared<const verdict::DrillInput>(*input);
            job->resultKey = results ? makeResultKey(*input, options) : QByteArray();
            if (auto known = results ? results->find(job->resultKey) : std::nullopt) {
                known->input = job->input;
                post(std::move(*known));
                return false;
            }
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
