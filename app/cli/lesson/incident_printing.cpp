#include "cli/lesson/incident_printing.h"

#include "base/i18n.h"
#include "cli/cluster_text.h"
#include "common/node_state/state_history.h"
#include "common/node_state/timeline_part.h"
#include "lab/pilot/variation_run.h"
#include "lab/words/step_timeline.h"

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
    lab::StepTimelineBuilder timeline;
    for (const auto& event : replay->events)
        timeline.onEvent(event);
    for (const auto& row : timeline.rows(
             nodesInOrder(end), {.from = replay->frames.front()->now, .to = end.now}, end.now, replay->diagram)) {

        if (const auto text = describeTimelineRow(row, end.now); !text.empty())
            page.response("  " + text);
    }
}

void printIncidentChoices(LessonPage& page, const lab::IncidentView& incident)
{
    page.gap();
    if (!incident.exercise.empty())
        page.text(formatText(I18n::tr("The exercise about this: `halab run %1`"), {incident.exercise}));
    page.text(I18n::tr("The servers keep running, so you can try the proof with `!`. `replay` shows what happened, and "
                       "`board` your results."));
    page.text(I18n::tr("`take` opens the next incident, and `quit` leaves."), LessonPage::Tone::Bold);
}

void printIncidentBoard(LessonPage& page, const IncidentBoard& board)
{
    page.gap();
    page.heading(board.heading, {});
    for (const auto& level : board.levels) {
        page.text(level.heading, LessonPage::Tone::Bold);
        for (const auto& tile : level.tiles) {
            const auto number = std::to_string(tile.caseIndex + 1);
            page.text(tile.title + " · " + tile.share, LessonPage::Tone::Plain,
                (number.size() < 2 ? "  " : " ") + number + ' ');
            for (const auto& result : tile.results)
                page.text(result, LessonPage::Tone::Good, "    ✔ ");
        }
    }
    page.text(I18n::tr("`take 3` opens case 3, and `take incident 4817` opens that incident."), LessonPage::Tone::Dim);
}

} // namespace halab::app
