// The LabSession methods that record the session.

#include "lab/live/lab_session.h"

#include <algorithm>

namespace halab::lab {

RecordedLab LabSession::recordedLab() const
{
    auto out = recordedLabOf(m_exercise);
    out.runtime = m_options.runtime;
    out.seed = m_options.seed;
    out.headless = m_options.headless;
    out.solveCounts = m_options.solveCounts;
    out.earlierAttempts = m_options.resume.earlierAttempts;
    out.startedAt = m_startedAt;
    return out;
}

void LabSession::recordPicture()
{
    // Intervals between recorded snapshots. In a real-time world they are wall-clock times, as the GUI shows them. The
    // simulated interval keeps the recording of a long lab cheap.
    constexpr auto activeInterval = std::chrono::milliseconds{80}, idleInterval = std::chrono::milliseconds{180},
                   simulatedInterval = std::chrono::milliseconds{150};
    const bool isReal = m_world->kind() != "simulated";
    const auto pace = isReal ? std::max(1.0, speed()) : 1.0;
    // The cost of a snapshot grows with the number of links.
    constexpr Duration intervalPerLink = std::chrono::milliseconds{2}, intervalMax = std::chrono::milliseconds{500};
    const auto interval = std::clamp<Duration>(intervalPerLink * static_cast<Duration::rep>(m_view->linkCount()),
        !isReal        ? simulatedInterval
            : m_isIdle ? idleInterval
                       : activeInterval,
        intervalMax);
    if (!m_recorder ||
        !m_recorder->isSnapshotDue(Duration{static_cast<Duration::rep>(static_cast<double>(interval.count()) * pace)}))
        return;
    if (m_world->now() < m_recordedPictureEnd && m_poller->version() == m_recordedPollerVersion)
        return m_recorder->recordLinkRates([this](const LinkView& link) { return m_view->messagesPerSecond(link); });
    const auto current = fullSnapshot();
    constexpr auto ageMax = std::chrono::seconds{2}; // a few values change without an event, such as a file on disk
    m_recordedPictureEnd = std::min<Time>(current.now + ageMax, m_view->nextTimedChange());
    m_recordedPollerVersion = m_poller->version();
    m_isIdle = std::ranges::none_of(current.nodes, [](const NodeView& node) { return node.waitFraction >= 0; });
    m_recorder->record(current);
}

Result<std::string> LabSession::recording(const std::string& journal)
{
    if (!m_recorder)
        return fail(ErrorKind::InvalidInput, "this run is not recorded");
    const auto current = fullSnapshot();
    m_recorder->record(current);
    const RecordedResult result{.at = current.now,
        .score = current.guide.score,
        .scoreMax = current.guide.scoreMax,
        .isFinished = current.guide.finished,
        .verdict = current.guide.verdict,
        .journal = journal};
    return m_recorder->serialize(result);
}

} // namespace halab::lab
