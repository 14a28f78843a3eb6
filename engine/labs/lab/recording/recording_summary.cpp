#include "lab/recording/recording_summary.h"

#include "base/ascii.h"
#include "host/vocabulary.h"
#include "lab/recording/recorded_snapshot_builder.h"
#include "lab/recording/regrader.h"
#include "lab/words/step_timeline.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// Maximum number of narrated events listed for one step. Further events are only counted, except for commands, which
/// are always listed.
constexpr std::size_t momentsPerStepMax = 30;

/// The minimum time between a step's last command and its verdict for the run's report to show a cluster diagram for
/// each. With less time between them, both diagrams would show the same state.
constexpr auto decisiveMomentGapMin = std::chrono::seconds{1};

std::string capitalizeFirst(std::string text) { return text.replace(0, 1, upperAscii(text.substr(0, 1))); }

/// The most recent verdict of any check in a step. Holds the verdict's event and the check's title.
struct LastVerdict {
    Time at = zeroTime;
    EventId event = 0;
    std::string title;
};

/// The event with which a step started.
struct StepStartEvent {
    EventId event = 0;
    std::size_t step = 0;
};

/// Distributes the events of a recording over the steps of a RecordingSummary.
class RecordingSummarizer {
public:
    explicit RecordingSummarizer(RecordingSummary& summary)
        : m_summary(summary)
        , m_lastVerdicts(summary.steps.size())
    {
        if (summary.guide.isCluster)
            m_stepStarts.push_back({.event = 0, .step = 0});
    }

    void onEvent(const Event& event)
    {
        m_timeline.onEvent(event);
        if (event.kind == kind::stepStarted)
            return onStepStarted(event);
        if (event.kind != kind::checkChanged || event.fieldText("verdict") == verdictName(ExerciseVerdict::Unknown))
            return;
        const auto step = indexOf(event.fieldText("step"));
        if (step < m_lastVerdicts.size())
            m_lastVerdicts[step] = {.at = event.at, .event = event.id, .title = field::title(event)};
    }

    void finish(Time end)
    {
        for (const auto& block : m_timeline.blocks())
            addMoment(block, end);
        for (std::size_t i = 0; i < m_summary.steps.size(); ++i) {
            auto& step = m_summary.steps[i];
            if (!isZero(step.from) && isZero(step.to))
                step.to = end;
            chooseDecisiveMoments(step, m_lastVerdicts[i]);
        }
    }

private:
    /// Adds a line that describes the activity `block` to the summary of the step in which the activity began. Repeated
    /// reminders and lines beyond momentsPerStepMax are counted but not listed. Commands are always listed.
    void addMoment(const TimelineBlock& block, Time end)
    {
        const auto next = std::ranges::upper_bound(m_stepStarts, block.event, {}, &StepStartEvent::event);
        if (next == m_stepStarts.begin())
            return;
        auto& step = m_summary.steps[(next - 1)->step];
        const auto text = timelineLine(block, end);
        const bool isRepeatedReminder =
            block.isReminder && std::ranges::contains(step.moments, text, &NarratedMoment::text);
        if ((step.moments.size() < momentsPerStepMax && !isRepeatedReminder) || block.isCommand)
            step.moments.push_back(
                {.at = block.from, .event = block.event, .text = text, .isCommand = block.isCommand});
        else
            ++step.omittedMoments;
    }

    std::size_t indexOf(const std::string& id) const
    {
        const auto found =
            std::ranges::find(m_summary.steps, id, [](const RecordedStepSummary& summary) { return summary.step.id; });
        return static_cast<std::size_t>(found - m_summary.steps.begin());
    }

    void onStepStarted(const Event& event)
    {
        const auto next = indexOf(event.fieldText("step"));
        if (next >= m_summary.steps.size())
            return;
        if (m_currentStep < m_summary.steps.size())
            m_summary.steps[m_currentStep].to = event.at;
        m_currentStep = next;
        m_stepStarts.push_back({.event = event.id, .step = next});
        m_summary.steps[next].from = event.at;
    }

    /// Selects up to two events of the step to illustrate with a diagram: the step's last check verdict, and the last
    /// command before that verdict. Omits the verdict for prediction and quiz steps. Also omits a verdict that closely
    /// follows the command.
    static void chooseDecisiveMoments(RecordedStepSummary& step, const LastVerdict& verdict)
    {
        const NarratedMoment* command = nullptr; // earlier commands may have been mistakes
        for (const auto& moment : step.moments) {
            if (moment.isCommand && (isZero(verdict.at) || moment.at <= verdict.at))
                command = &moment;
        }
        if (command)
            step.decisiveMoments.push_back(*command);
        const bool hasTimedVerdict = step.step.kind.hasTimedVerdict && !isZero(verdict.at);
        if (hasTimedVerdict &&
            (step.decisiveMoments.empty() || verdict.at - step.decisiveMoments.back().at >= decisiveMomentGapMin))
            step.decisiveMoments.push_back(
                {.at = verdict.at, .event = verdict.event, .text = capitalizeFirst(verdict.title)});
    }

    RecordingSummary& m_summary;
    std::vector<LastVerdict> m_lastVerdicts;
    std::size_t m_currentStep = static_cast<std::size_t>(-1); ///< Index of the current step; SIZE_MAX before the first.
    std::vector<StepStartEvent> m_stepStarts; ///< The events at which the exercise's steps started, sorted by event id.
    StepTimelineBuilder m_timeline;
};

} // namespace

Result<RecordingSummary> summarizeRecording(const Recording& recording)
{
    RecordingSummary out{.lab = recording.lab, .length = recording.length(), .guide = {}, .steps = {}};
    if (recording.lab.isCluster) {
        out.guide.title = recording.lab.title;
        out.guide.isCluster = true;
        out.steps.emplace_back().from = recording.lab.startedAt;
    } else {
        auto grade = Regrader::create(recording);
        HALAB_TRY(grade);
        (*grade)->finish();
        out.guide = (*grade)->guide();
        const auto& recordedResult = recording.result;
        out.matchesRecordedResult = out.guide.score == recordedResult.score &&
            out.guide.finished == recordedResult.isFinished && out.guide.verdict == recordedResult.verdict;
        for (const auto& step : out.guide.steps)
            out.steps.push_back({.step = step, .moments = {}, .decisiveMoments = {}});
    }
    RecordingSummarizer summarizer(out);
    for (const auto& entry : recording.entries) {
        const auto* recorded = std::get_if<RecordedEvent>(&entry);
        if (recorded && !recorded->isSecret)
            summarizer.onEvent(recorded->event);
    }
    summarizer.finish(recording.result.at);
    return out;
}

std::map<Time, RecordedPicture> picturesAt(
    const Recording& recording, const std::set<Time>& moments, Duration eventAgeMax)
{
    std::map<Time, RecordedPicture> out;
    RecordedSnapshotBuilder builder(recording.lab);
    auto moment = moments.begin();
    const auto takeSnapshot = [&] {
        auto& snapshot = out[*moment].snapshot = builder.snapshot();
        snapshot.now = *moment++;
    };
    for (const auto& entry : recording.entries) {
        if (const auto* recorded = std::get_if<RecordedEvent>(&entry); recorded && !recorded->isSecret) {
            const auto& event = recorded->event;
            for (auto at = moments.lower_bound(event.at); at != moments.end() && *at - event.at <= eventAgeMax; ++at)
                out[*at].recentEvents.push_back(event);
        } else if (const auto* change = std::get_if<ViewChange>(&entry)) {
            while (moment != moments.end() && change->at > *moment && !builder.snapshot().nodes.empty())
                takeSnapshot();
            builder.apply(*change);
        }
    }
    while (moment != moments.end())
        takeSnapshot();
    return out;
}

} // namespace halab::lab
