#include "gui/teach/present/scene_frame.h"

#include "common/plain_text.h"
#include "gui/views/sequence/timeline_rows.h"

#include <algorithm>
#include <utility>

namespace halab::app {

std::vector<lab::SceneQuestion> answeredQuestionsOf(const lab::Scene& scene)
{
    auto out = scene.outcomes;
    if (std::ranges::any_of(scene.question.choices, &lab::SceneQuestion::Choice::isCorrect))
        out.insert(out.begin(), scene.question);
    return out;
}

classroom::PollQuestion makePollQuestion(const lab::SceneQuestion& question)
{
    classroom::PollQuestion out{.id = question.id,
        .prompt = labTextAsLine(question.prompt).toStdString(),
        .unit = question.isTime ? "s" : "",
        .min = question.min,
        .max = question.max,
        .isWholeNumber = question.isCount,
        .reason = labTextAsLine(question.reason).toStdString()};
    for (const auto& choice : question.choices) {
        if (!question.isNumber)
            out.choices.push_back({.id = choice.id, .text = sanitizeLine(choice.text).toStdString()});
        if (choice.isCorrect)
            out.rightAnswers.push_back(question.isNumber ? classroom::normalizeVotedNumber(choice.id) : choice.id);
    }
    return out;
}

Lanes makeSceneTimelineLanes(const SceneTimeline& timeline, const lab::Snapshot& snapshot)
{
    Lanes out{.labStart = snapshot.startedAt, .from = timeline.period.from, .to = timeline.period.to};
    for (const auto& row : timeline.rows)
        out.rows.push_back(makeTimelineLane(row, out.from, snapshot.now));
    return out;
}

void SceneFrameBuilder::addEvents(const std::vector<Event>& events)
{
    for (const auto& event : events) {
        m_samples.add(event);
        m_pods.add(event);
        if (event.at == events.back().at)
            m_latestEvents.push_back(event);
    }
    if (!events.empty())
        std::erase_if(m_latestEvents, [&](const Event& event) { return event.at != events.back().at; });
}

std::vector<MovingGlyph> SceneFrameBuilder::freezeMessagesOf(const Event& event) const
{
    std::vector<MovingGlyph> out;
    for (const auto& sent : m_latestEvents) {
        auto message = MessageAnimator::glyphOf(sent);
        if (!message || sent.id < event.id || sent.kind != event.kind || sent.node != event.node)
            continue;
        message->progress = 0.5;
        message->isNews = message->isHeld = true;
        out.push_back(*message);
    }
    return out;
}

SceneFrame SceneFrameBuilder::build(PlayedScene played, const StateHistory& history) const
{
    SceneFrame frame{std::move(played)};
    if (frame.scene.subject == lab::SceneSubject::Pods)
        frame.lanes = m_pods.lanes(*frame.snapshot);
    if (frame.scene.subject == lab::SceneSubject::Samples) {
        const auto target = history.at(*frame.snapshot, {.samples = true}).sampleTarget;
        frame.lanes = m_samples.lanes(*frame.snapshot, history.scrapes(), target);
    }
    if (const auto range = frame.scene.focus.range; range.count() > 0)
        frame.lanes.from = std::max<Time>(frame.lanes.from, frame.snapshot->now - range);
    else if (frame.scene.subject == lab::SceneSubject::Pods)
        frame.lanes.from = std::max(frame.lanes.from, frame.state.stepStart); // earlier outages are not this step's
    if (std::ranges::all_of(frame.lanes.rows, [](const Lane& row) { return row.samples.empty(); }))
        frame.lanes.legend.clear();
    if (frame.scene.subject == lab::SceneSubject::Story)
        frame.lanes = makeSceneTimelineLanes(frame.timeline, *frame.snapshot);
    return frame;
}

} // namespace halab::app
