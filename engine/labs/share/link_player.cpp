#include "share/link_player.h"

#include "base/i18n.h"
#include "host/steps.h"
#include "lab/journal/replay.h"
#include "lab/runner/runner.h"
#include "share/link_lab.h"

#include <algorithm>
#include <utility>

namespace halab::share {

namespace {

/// The real time for which one call of LinkPlayer::advance() works.
constexpr std::chrono::milliseconds timeSlice{80};
/// The number of simulator steps that a share link's replay runs before checking its limits again. Batches are measured
/// in steps because lab time may stand still.
constexpr int stepsPerBatch = 20;

/// Returns a saved run in which all steps before the step `id` are solved. The run is empty if the exercise no longer
/// has that step.
lab::SavedRun solvedStepsBefore(const lab::Exercise& exercise, const std::string& id)
{
    lab::SavedRun out;
    const auto step = std::ranges::find(exercise.steps, id, &lab::Step::id);
    for (auto before = exercise.steps.begin(); step != exercise.steps.end() && before != step; ++before)
        out.steps.push_back({.id = before->id, .solved = true, .points = {}, .answers = {}});
    return out;
}

std::unexpected<Error> cannotRunError(const std::string& reason)
{
    return fail(ErrorKind::InvalidInput, formatText(I18n::tr("The lab of this link cannot run: %1"), {reason}));
}

} // namespace

LinkPlayer::LinkPlayer(ShareLink link, std::string labsFolder, Duration computeBudget)
    : m_link(std::move(link))
    , m_labsFolder(std::move(labsFolder))
    , m_computeBudgetLeft(computeBudget)
{
}

std::optional<Result<LinkReplayResult>> LinkPlayer::advance()
{
    const auto sliceStart = steadyTime();
    if (const auto opened = m_session ? Status() : openSession(); !opened)
        return std::unexpected(opened.error());
    do {
        const auto hasReachedTarget = replayBatch();
        HALAB_TRY(hasReachedTarget);
        if (*hasReachedTarget)
            return restartWithPostponedActions() ? std::nullopt : std::optional(makeResult());
    } while (steadyTime() - sliceStart < timeSlice);
    m_computeBudgetLeft -= steadyTime() - sliceStart;
    const auto position = m_session->position();
    if (m_computeBudgetLeft < Duration::zero() || position.event > eventsMax || position.at > labTimeMax)
        return fail(ErrorKind::Limit,
            formatText(I18n::tr("The run of this link takes too long to compute. The limits are %1 seconds, %2 events "
                                "and %3 hours of lab time."),
                {std::to_string(computeTimeMax.count()), std::to_string(eventsMax),
                    std::to_string(labTimeMax.count())}));
    return std::nullopt;
}

double LinkPlayer::progress() const
{
    if (!m_session)
        return 0;
    if (m_link.kind == ShareLinkKind::Step)
        return (m_session->runner().currentStep() + 1) / static_cast<double>(m_link.journal.resume.steps.size() + 1);
    return std::min(1.0, seconds(m_session->position().at) / std::max(1.0, seconds(m_link.until.at)));
}

Status LinkPlayer::openSession()
{
    auto lab = loadLinkLab(m_link, m_labsFolder);
    HALAB_TRY(lab);
    m_lab = std::move(*lab);
    m_lab.seed = m_link.journal.seed;
    m_lab.part = lab::labPartNamed(m_link.journal.part);
    auto exercise = lab::exerciseOf(m_lab);
    if (!exercise)
        return cannotRunError(exercise.error().toString());
    if (exercise->nodes.size() > nodesMax)
        return cannotRunError(formatText(I18n::tr("it has more than %1 nodes"), {std::to_string(nodesMax)}));
    m_lab.title = exercise->shown(exercise->title);
    m_lab.isCluster = exercise->isCluster();
    if (m_link.kind == ShareLinkKind::Step)
        m_link.journal.resume = solvedStepsBefore(*exercise, m_link.stepId);
    auto options = replayOptions(
        m_link.journal, {.labFolder = labFolder(m_lab), .records = m_link.kind == ShareLinkKind::Finding});
    options.runtime = m_replayedJournal.runtime = "simulated";
    auto session = lab::Session::open(options, std::move(*exercise));
    if (!session)
        return cannotRunError(session.error().toString());
    m_session = std::make_unique<lab::journal::JournaledSession>(std::move(*session), options);
    return {};
}

Result<bool> LinkPlayer::replayBatch()
{
    m_session->world().setSpeed(1);
    if (m_link.kind == ShareLinkKind::Step) {
        const auto hasReachedTarget = [this] { return m_session->runner().isReady() && !m_session->isResuming(); };
        int stepsLeft = stepsPerBatch;
        m_session->world().runUntil([&] { return hasReachedTarget() || --stepsLeft < 0; }, labTimeMax);
        if (const auto error = m_session->solveError(); !error.empty())
            return cannotRunError(error);
        return hasReachedTarget();
    }
    const auto& entries = m_link.journal.entries;
    if (m_replayedJournal.entries.size() == entries.size())
        return advanceTowards(m_link.until);
    const auto& entry = entries[m_replayedJournal.entries.size()];
    if (!advanceTowards(entry.position))
        return false;
    if (isEarly(entry)) {
        constexpr std::chrono::minutes delayMax{30}; // a step may never end
        m_hasEarlyAction = true;
        if (m_delay && *m_delay < delayMax) {
            *m_delay += std::chrono::milliseconds{100};
            return false;
        }
    }
    if (std::holds_alternative<lab::journal::SolveStepInput>(entry.input))
        m_solvedStep = m_session->runner().currentStep();
    m_replayedJournal.entries.push_back({.position = m_session->position(), .input = entry.input});
    HALAB_TRY(continueReplay(*m_session, m_replayedJournal, m_session->position()));
    return false;
}

/// Returns true if `entry` acts on the current step, while the lab is still starting or playing a solution.
bool LinkPlayer::isEarly(const lab::journal::JournalEntry& entry) const
{
    using namespace lab::journal;
    const auto& input = entry.input;
    const auto& runner = m_session->runner();
    const bool actsOnStep = std::holds_alternative<SolveStepInput>(input) ||
        std::holds_alternative<AnswerInput>(input) || std::holds_alternative<PlayInput>(input) ||
        std::holds_alternative<ShowHintInput>(input);
    const bool isSolving = runner.step() && m_solvedStep == runner.currentStep() && !runner.hasFailed();
    return actsOnStep && (!runner.isReady() || m_session->isResuming() || isSolving);
}

/// Prepares the second replay if the first one differs from the link and had an early action. Returns true if it did.
bool LinkPlayer::restartWithPostponedActions()
{
    const bool differs = m_link.traceDigest != 0 && m_link.digestVersion == traceDigestVersion &&
        m_link.traceDigest != m_session->world().trace().digest();
    if (m_delay || !m_hasEarlyAction || !differs)
        return false;
    m_delay = Duration::zero();
    m_solvedStep.reset();
    m_replayedJournal.entries.clear();
    m_session.reset();
    return true;
}

/// Runs one batch of simulation steps towards `position`, and returns whether the position is reached. A replay may
/// need fewer steps than the original run. The position therefore also counts as reached once no more steps are
/// scheduled up to `position.at`.
bool LinkPlayer::advanceTowards(const lab::journal::JournalPosition& position)
{
    auto& world = m_session->world();
    const auto end = std::max(world.now(), m_session->startedAt() + position.at + m_delay.value_or(Duration::zero()));
    const auto hasReachedTarget = [&] { return world.now() >= end && executedSteps(world) >= position.step; };
    int stepsLeft = stepsPerBatch;
    return !world.runUntil([&] { return hasReachedTarget() || --stepsLeft < 0; }, end - world.now()) ||
        hasReachedTarget();
}

Result<LinkReplayResult> LinkPlayer::makeResult()
{
    LinkReplayResult out{.lab = m_lab,
        .journal = m_session->journal(),
        .position = m_session->position(),
        .traceDigest = m_session->world().trace().digest(),
        .hasLinkedStep = std::ranges::contains(m_session->exercise().steps, m_link.stepId, &lab::Step::id)};
    if (m_link.kind != ShareLinkKind::Finding)
        return out;
    auto recording = m_session->recording({});
    HALAB_TRY(recording);
    out.recording = std::move(*recording);
    return out;
}

} // namespace halab::share
