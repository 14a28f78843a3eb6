#include "cli/lesson/card_printing.h"

#include "base/i18n.h"
#include "cli/lesson/lesson_page.h"
#include "common/node_state/timeline_part.h"

namespace halab::app {

void printCard(LessonPage& page, const TakeawayCard& card)
{
    using enum lab::SceneLine::Kind;
    using Tone = LessonPage::Tone;
    page.gap();
    page.heading(card.sentence, {});
    for (const auto& run : card.runs) {
        const auto result = describeCardResult(run);
        page.text(result.empty() ? run.title : formatText(I18n::tr("%1: %2"), {run.title, result}), Tone::Plain, "  ");
        for (const auto& row : run.rows)
            if (const auto line = describeTimelineRow(row, run.to); !line.empty())
                page.text(line, Tone::Dim, "    ");
    }
    for (const auto& line : card.changedLines) {
        if (line.kind == Heading)
            page.text(line.text, Tone::Plain, "  ");
        else if (line.kind == Added || line.kind == Removed)
            page.text(
                line.text, line.kind == Added ? Tone::Good : Tone::Warning, line.kind == Added ? "    + " : "    - ");
    }
    if (!card.moves.empty())
        page.text(formatText(I18n::tr("Your actions: %1"), {card.moves}), Tone::Plain, "  ");
}

} // namespace halab::app
