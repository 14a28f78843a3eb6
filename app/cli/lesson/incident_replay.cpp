#include "cli/lesson/incident_replay.h"

#include "base/i18n.h"
#include "cli/cluster_text.h"
#include "common/node_state/state_history.h"
#include "common/node_state/story_part.h"
#include "lab/pilot/variation_run.h"
#include "lab/words/step_story.h"

namespace halab::app {

void printIncidentReplay(LessonPage& page, const lab::Exercise& exercise)
{
    const auto replay =
        lab::VariationRun::runToEnd({.labFolder = exercise.folder, .timing = exercise.timing, .seed = exercise.seed});
    page.gap();
    if (!replay)
        return page.text(replay.error().toString(), LessonPage::Tone::Warning);
    page.heading(I18n::tr("What happened"), replay->summary);
    const auto& end = *replay->frames.back();
    StateHistory states;
    states.add(replay->events);
    page.gap();
    page.rows(drawCluster(end, states.at(end, replay->diagram), page.columns(), page.hasColour()));
    page.gap();
    lab::StoryBuilder story;
    for (const auto& event : replay->events)
        story.onEvent(event);
    for (const auto& row :
        story.rows(nodesInOrder(end), {.from = replay->frames.front()->now, .to = end.now}, end.now, replay->diagram)) {

        if (const auto text = describeStoryRow(row, end.now); !text.empty())
            page.response("  " + text);
    }
}

} // namespace halab::app
