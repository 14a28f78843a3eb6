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
    out.startedAt = m_startedAt;
    return out;
}

void LabSession::recordPicture()
{
    // Intervals between recorded snapshots. In a real-time world they are wall-clock times, as the GUI shows them. The
    // simulated interval keeps the recording of a long lab cheap.
    constexpr auto apart = std::chrono::milliseconds{80}, apartIdle = std::chrono::milliseconds{180},
                   apartVirtual = std::chrono::milliseconds{150};
    const bool isReal = m_world->kind() != "simulated";
    const auto pace = isReal ? std::max(1.0, m_world->speed()) : 1.0;
    // The cost of a snapshot grows with the number of links.
    constexpr Duration apartPerLink = std::chrono::milliseconds{2}, apartMax = std::chrono::milliseconds{500};
    const auto gap = std::clamp<Duration>(apartPerLink * static_cast<Duration::rep>(m_view->linkCount()),
        !isReal        ? apartVirtual
            : m_isIdle ? apartIdle
                       : apart,
        apartMax);
    if (!m_recorder ||
        !m_recorder->wantsPicture(Duration{static_cast<Duration::rep>(static_cast<double>(gap.count()) * pace)}))
        return;
    const auto picture = snapshot();
    m_isIdle = std::ranges::none_of(picture.nodes, [](const NodeView& node) { return node.waitFraction >= 0; });
    m_recorder->note(picture);
}

Result<std::string> LabSession::recording(const std::string& journal)
{
    if (!m_recorder)
        return fail(ErrorKind::InvalidInput, "this run is not recorded");
    const auto now = snapshot();
    m_recorder->note(now);
    const RecordedResult result{.at = now.now,
        .score = now.guide.score,
        .scoreMax = now.guide.scoreMax,
        .isFinished = now.guide.finished,
        .verdict = now.guide.verdict,
        .journal = journal};
    return m_recorder->whole(result);
}

} // namespace halab::lab
