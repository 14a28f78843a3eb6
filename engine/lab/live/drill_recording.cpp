#include "lab/live/drill_recording.h"

#include "cluster/design/lab_text.h"
#include "drill/cues.h"
#include "lab/recording/recording.h"
#include "lab/session.h"

#include <algorithm>
#include <memory>

namespace halab::lab::drill {

namespace drill_recording_detail {

constexpr Duration slice = std::chrono::seconds{5};

/// Runs a drill scenario as a recorded lab session and performs the scheduled actions of one run in it.
class Replay {
public:
    Replay(const Scenario& scenario, const Run& run, const std::string& title)
        : m_cues(cuesOf(scenario, run))
        , m_end(run.end)
    {
        m_lab.id = idFor(title);
        m_lab.seed = scenario.seed;
        m_lab.files =
            labFiles({.title = title, .timings = {}, .notes = scenario.assumed, .site = scenario.cluster.site},
                scenario.cluster.nodes);
    }

    /// Runs one step. Returns the recording or an error at the end, and std::nullopt until then.
    std::optional<Result<std::string>> advance()
    {
        if (!m_session) {
            if (const Status opened = open(); !opened)
                return tl::unexpected(opened.error());
            return std::nullopt;
        }
        const Duration now = m_session->world().now() - m_session->startedAt();
        if (now >= m_end)
            return m_session->recording({});
        for (; m_next < m_cues.size() && m_cues[m_next].at <= now; ++m_next)
            perform(m_cues[m_next]);
        const Duration until = m_next < m_cues.size() ? std::min(m_cues[m_next].at, m_end) : m_end;
        m_session->world().runUntil([] { return false; }, std::min(until - now, slice));
        return std::nullopt;
    }

private:
    Status open()
    {
        auto exercise = exerciseOf(m_lab);
        HALAB_TRY(exercise);
        auto session = Session::open(
            {.runtime = "simulated", .seed = m_lab.seed, .headless = true, .records = true}, std::move(*exercise));
        HALAB_TRY(session);
        m_session = std::move(*session);
        return {};
    }

    void perform(const Cue& cue)
    {
        if (cue.silence.empty())
            return (void)m_session->perform(cue.command, Actor::Lab); // errors are ignored, as in the drill
        http::Request request;
        request.method = "POST";
        request.path = silencesPath;
        request.headers.add("Content-Type", "application/json");
        request.body = cue.silence;
        m_session->request(
            cue.command.node, std::move(request), slice, [](const Result<http::Response>& /*answer*/) {});
    }

    std::vector<Cue> m_cues;
    std::size_t m_next = 0;
    Duration m_end;
    RecordedLab m_lab;
    std::unique_ptr<Session> m_session;
};

} // namespace drill_recording_detail

RecordingSteps beginRecording(const Scenario& scenario, const Run& run, const std::string& title)
{
    return
        [replay = std::make_shared<drill_recording_detail::Replay>(scenario, run, title)] { return replay->advance(); };
}

Result<std::string> record(const Scenario& scenario, const Run& run, const std::string& title)
{
    const RecordingSteps step = beginRecording(scenario, run, title);
    for (;;)
        if (auto bytes = step())
            return std::move(*bytes);
}

} // namespace halab::lab::drill
