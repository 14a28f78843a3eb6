#include "lab/recording/account.h"

#include "host/vocabulary.h"
#include "lab/recording/recorded_picture.h"
#include "lab/recording/regrade.h"
#include "lab/words/step_story.h"

#include <algorithm>

namespace halab::lab {

namespace account_detail {

constexpr std::size_t momentsMax = 30; ///< Further moments are only counted.

/// Diagrams that are closer together than this would show the same state.
constexpr auto apartMin = std::chrono::seconds{1};

std::string capital(std::string text)
{
    if (!text.empty() && text.front() >= 'a' && text.front() <= 'z')
        text.front() = static_cast<char>(text.front() - 'a' + 'A');
    return text;
}

/// The last event in which a check of a step reached a verdict, and that check's title.
struct Decision {
    Time at = zeroTime;
    EventId event = 0;
    std::string title;
};

/// The event with which a step started.
struct Begun {
    EventId event = 0;
    std::size_t step = 0;
};

/// Distributes the events of a recording over the steps of a RecordingSummary.
class Teller {
public:
    explicit Teller(Account& account)
        : m_account(account)
        , m_decisions(account.steps.size())
    {
        if (account.guide.isCluster)
            m_begun.push_back({.event = 0, .step = 0});
    }

    void hear(const Event& event)
    {
        m_story.take(event);
        if (event.kind == kind::stepStarted)
            return begin(event);
        if (event.kind != kind::checkChanged || event.fieldText("verdict") == verdictName(Verdict::Unknown))
            return;
        const auto step = indexOf(event.fieldText("step"));
        if (step < m_decisions.size())
            m_decisions[step] = {.at = event.at, .event = event.id, .title = event.fieldText("title")};
    }

    void finish(Time end)
    {
        for (const auto& block : m_story.blocks())
            tell(block, end);
        for (std::size_t i = 0; i < m_account.steps.size(); ++i) {
            auto& step = m_account.steps[i];
            if (!isZero(step.from) && isZero(step.to))
                step.to = end;
            choosePictures(step, m_decisions[i]);
        }
    }

private:
    /// Adds `block` as a moment to the step in which it began.
    void tell(const StoryBlock& block, Time end)
    {
        const auto next = std::ranges::upper_bound(m_begun, block.event, {}, &Begun::event);
        if (next == m_begun.begin())
            return;
        auto& step = m_account.steps[(next - 1)->step];
        const auto text = storyLine(block, end);
        const bool isKnown =
            block.isReminder && std::ranges::find(step.moments, text, &ToldMoment::text) != step.moments.end();
        if ((step.moments.size() < momentsMax && !isKnown) || block.isCommand)
            step.moments.push_back(
                {.at = block.from, .event = block.event, .text = text, .isCommand = block.isCommand});
        else
            ++step.omitted;
    }

    std::size_t indexOf(const std::string& id) const
    {
        const auto found = std::ranges::find(m_account.steps, id, [](const StepAccount& one) { return one.step.id; });
        return static_cast<std::size_t>(found - m_account.steps.begin());
    }

    void begin(const Event& event)
    {
        const auto next = indexOf(event.fieldText("step"));
        if (next >= m_account.steps.size())
            return;
        if (m_now < m_account.steps.size())
            m_account.steps[m_now].to = event.at;
        m_now = next;
        m_begun.push_back({.event = event.id, .step = next});
        m_account.steps[next].from = event.at;
    }

    /// Selects the step's decisive moments: the last command before the verdict, and the verdict itself.
    static void choosePictures(StepAccount& step, const Decision& decision)
    {
        const ToldMoment* command = nullptr; // earlier commands may have been mistakes
        for (const auto& moment : step.moments) {
            if (moment.isCommand && (isZero(decision.at) || moment.at <= decision.at))
                command = &moment;
        }
        if (command)
            step.decisive.push_back(*command);
        const bool isOfTime = step.step.kind != "predict" && step.step.kind != "quiz" && !isZero(decision.at);
        if (isOfTime && (step.decisive.empty() || decision.at - step.decisive.back().at >= apartMin))
            step.decisive.push_back({.at = decision.at, .event = decision.event, .text = capital(decision.title)});
    }

    Account& m_account;
    std::vector<Decision> m_decisions;
    std::size_t m_now = static_cast<std::size_t>(-1); ///< Index of the current step; SIZE_MAX before the first.
    std::vector<Begun> m_begun; ///< Sorted by event id.
    StoryReader m_story;
};

} // namespace account_detail

Result<Account> accountOf(const Recording& recording)
{
    Account out{.lab = recording.lab, .length = recording.length(), .guide = {}, .steps = {}};
    if (recording.lab.isCluster) {
        out.guide.title = recording.lab.title;
        out.guide.isCluster = true;
        out.steps.emplace_back().from = recording.lab.startedAt;
    } else {
        auto grade = Regrade::begin(recording);
        HALAB_TRY(grade);
        (*grade)->finish();
        out.guide = (*grade)->guide();
        const auto& then = recording.result;
        out.isSame =
            out.guide.score == then.score && out.guide.finished == then.isFinished && out.guide.verdict == then.verdict;
        for (const auto& step : out.guide.steps)
            out.steps.push_back({.step = step, .moments = {}, .decisive = {}});
    }
    account_detail::Teller teller(out);
    for (const auto& entry : recording.entries) {
        const auto* heard = std::get_if<HeardEvent>(&entry);
        if (heard && !heard->isSecret)
            teller.hear(heard->event);
    }
    teller.finish(recording.result.at);
    return out;
}

Snapshot pictureAt(const Recording& recording, Time moment)
{
    RecordedPicture picture(recording.lab);
    for (const auto& entry : recording.entries) {
        const auto* change = std::get_if<ViewChange>(&entry);
        if (change && change->at > moment && !picture.now().nodes.empty())
            break;
        if (change)
            picture.take(*change);
    }
    auto out = picture.now();
    out.now = moment;
    return out;
}

std::vector<Event> eventsUntil(const Recording& recording, Time moment)
{
    std::vector<Event> out;
    for (const auto& entry : recording.entries) {
        const auto* heard = std::get_if<HeardEvent>(&entry);
        if (heard && heard->event.at > moment)
            break;
        if (heard && !heard->isSecret)
            out.push_back(heard->event);
    }
    return out;
}

} // namespace halab::lab
