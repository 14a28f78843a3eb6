#include "share/link_player.h"

#include "base/words.h"
#include "host/steps.h"
#include "lab/journal/repeat.h"
#include "lab/runner/runner.h"
#include "share/link_lab.h"

#include <algorithm>
#include <utility>

namespace halab::links {

namespace link_player_detail {

/// The real time for which one call of LinkPlayer::advance() works.
constexpr std::chrono::milliseconds piece{80};
/// Simulation steps between two checks of the limits. Steps are counted because lab time may not advance.
constexpr int stepsAtOnce = 20;

/// Returns a saved run in which all steps before `id` are solved. It is empty if the exercise no longer has that step.
lab::SavedRun stepsBefore(const lab::Exercise& exercise, const std::string& id)
{
    lab::SavedRun out;
    const auto step = std::ranges::find(exercise.steps, id, &lab::Step::id);
    for (auto before = exercise.steps.begin(); step != exercise.steps.end() && before != step; ++before)
        out.steps.push_back({.id = before->id, .solved = true, .points = {}, .answers = {}});
    return out;
}

tl::unexpected<Error> cannotRun(const std::string& why)
{
    return fail(ErrorKind::InvalidInput, filled(Words::tr("The lab of this link cannot run: %1"), {why}));
}

} // namespace link_player_detail

LinkPlayer::LinkPlayer(Link link, std::string labsFolder, Duration work)
    : m_link(std::move(link))
    , m_labsFolder(std::move(labsFolder))
    , m_workLeft(work)
{
}

std::optional<Result<Arrival>> LinkPlayer::advance()
{
    const auto began = steadyTime();
    if (const auto opened = m_run ? Status() : open(); !opened)
        return tl::unexpected(opened.error());
    do {
        const auto isThere = goOn();
        if (!isThere)
            return tl::unexpected(isThere.error());
        if (*isThere)
            return arrive();
    } while (steadyTime() - began < link_player_detail::piece);
    m_workLeft -= steadyTime() - began;
    const auto place = m_run->place();
    if (m_workLeft < Duration::zero() || place.event > eventsMax || place.at > labTimeMax)
        return fail(ErrorKind::Limit, Words::tr("The run of this link takes too long to compute."));
    return std::nullopt;
}

double LinkPlayer::done() const
{
    if (!m_run)
        return 0;
    if (m_link.kind == Kind::Step)
        return (m_run->runner().currentStep() + 1) / static_cast<double>(m_link.journal.resume.steps.size() + 1);
    return std::min(1.0, seconds(m_run->place().at) / std::max(1.0, seconds(m_link.until.at)));
}

Status LinkPlayer::open()
{
    namespace detail = link_player_detail;
    auto lab = labOf(m_link, m_labsFolder);
    HALAB_TRY(lab);
    m_lab = std::move(*lab);
    auto exercise = lab::exerciseOf(m_lab);
    if (!exercise)
        return detail::cannotRun(exercise.error().toString());
    if (exercise->nodes.size() > nodesMax)
        return detail::cannotRun(filled(Words::tr("it has more than %1 nodes"), {std::to_string(nodesMax)}));
    m_lab.title = exercise->shown(exercise->title);
    m_lab.isCluster = exercise->isCluster();
    if (m_link.kind == Kind::Step)
        m_link.journal.resume = detail::stepsBefore(*exercise, m_link.step);
    auto options = optionsOf(m_link.journal, {.labFolder = labFolder(m_lab), .records = m_link.kind == Kind::Finding});
    options.runtime = m_done.runtime = "simulated";
    auto session = lab::Session::open(options, std::move(*exercise));
    if (!session)
        return detail::cannotRun(session.error().toString());
    m_run = std::make_unique<lab::journal::JournaledSession>(std::move(*session), options);
    return {};
}

Result<bool> LinkPlayer::goOn()
{
    m_run->world().setSpeed(1);
    if (m_link.kind == Kind::Step) {
        const auto isThere = [this] { return m_run->runner().isReady() && !m_run->isResuming(); };
        int left = link_player_detail::stepsAtOnce;
        m_run->world().runUntil([&] { return isThere() || --left < 0; }, labTimeMax);
        if (const auto error = m_run->solveError(); !error.empty())
            return link_player_detail::cannotRun(error);
        return isThere();
    }
    const auto& entries = m_link.journal.entries;
    if (m_done.entries.size() == entries.size())
        return passTo(m_link.until);
    if (const auto& entry = entries[m_done.entries.size()]; passTo(entry.place)) {
        m_done.entries.push_back({.place = m_run->place(), .input = entry.input});
        HALAB_TRY(follow(*m_run, m_done, m_run->place()));
    }
    return false;
}

/// Runs one batch of steps towards `position`, and returns whether it is reached. A replay with fewer steps than the
/// original reaches it once nothing more is due by that time.
bool LinkPlayer::passTo(const lab::journal::Place& place)
{
    auto& world = m_run->world();
    const auto end = std::max(world.now(), m_run->startedAt() + place.at);
    const auto isThere = [&] { return world.now() >= end && stepsOf(world) >= place.step; };
    int left = link_player_detail::stepsAtOnce;
    return !world.runUntil([&] { return isThere() || --left < 0; }, end - world.now()) || isThere();
}

Result<Arrival> LinkPlayer::arrive()
{
    Arrival out{
        .lab = m_lab, .journal = m_run->journal(), .place = m_run->place(), .digest = m_run->world().trace().digest()};
    if (m_link.kind != Kind::Finding)
        return out;
    auto recording = m_run->recording({});
    HALAB_TRY(recording);
    out.recording = std::move(*recording);
    return out;
}

} // namespace halab::links
