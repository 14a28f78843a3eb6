#include "common/talk/talk_cards.h"

#include "base/i18n.h"
#include "base/text.h"

namespace halab::app {

namespace {

lab::Scene makeHeadlineCard(
    const std::string& headline, const std::string& lead, const std::string& caption, const std::string& notes)
{
    lab::Scene card;
    card.subject = lab::SceneSubject::Title;
    card.headline = headline;
    card.lead = lead;
    card.caption = caption;
    card.notes = notes;
    return card;
}

std::string formatTalkMinutes(int minutes) { return formatText(I18n::tr("%1 min"), {std::to_string(minutes)}); }

std::string firstObjectiveOf(const TalkItem& item)
{
    return item.lab.objectives.empty() ? std::string() : item.lab.objectives.front();
}

} // namespace

lab::Scene makeTitleCard(const std::string& title, const std::string& description)
{
    return makeHeadlineCard(I18n::tr("Prometheus and Alertmanager,\nhighly available"), title,
        description.empty() ? I18n::tr("We break a small cluster, and see what it does.") : description,
        I18n::tr("Ask who has been paged twice for one failure, and who has missed an alert."));
}

lab::Scene makeSetupCard()
{
    return {.caption = I18n::tr("How to get HA Lab, and take part"),
        .subject = lab::SceneSubject::Lessons,
        .lessons = {I18n::tr("To vote, open the address of the class on your phone."),
            I18n::tr("For the exercises, install a release of HA Lab on Linux."),
            I18n::tr("In a clone of its sources, run `./run.sh` instead."),
            I18n::tr("Then choose Class, Join a class… and enter the address."),
            I18n::tr("If the class has the web app, a browser is enough for both.")},
        .notes = I18n::tr("Press A to let the audience in. A first build takes several minutes, so ask for it before "
                          "the day. Two people can share a laptop.")};
}

std::vector<lab::Scene> makeAgendaCards(const std::string& heading, const std::vector<TalkItem>& items)
{
    constexpr std::size_t linesMax = 8;
    std::vector<lab::Scene> cards;
    int minutes = 0, exerciseMinutes = 0;
    bool startsCard = true;
    for (const auto& item : items) {
        if (item.isBreak()) {
            if (!startsCard)
                cards.back().details = formatText(
                    I18n::tr("%1, then a break of %2"), {cards.back().details, formatTalkMinutes(item.minutes)});
            startsCard = true;
            continue;
        }
        if (startsCard || cards.back().lessons.size() == linesMax) {
            cards.emplace_back().subject = lab::SceneSubject::Lessons;
            minutes = exerciseMinutes = 0;
            startsCard = false;
        }
        minutes += item.minutes;
        cards.back().lessons.push_back(item.numberedTitle());
        cards.back().details = minutes > 0 ? formatTalkMinutes(minutes) : std::string();
        exerciseMinutes += item.lab.minutes;
        if (minutes > exerciseMinutes)
            cards.back().details = formatText(I18n::tr("%1 for exercises and %2 for the talk and its demos"),
                {formatTalkMinutes(exerciseMinutes), formatTalkMinutes(minutes - exerciseMinutes)});
    }
    for (std::size_t i = 0; i < cards.size(); ++i) {
        cards[i].caption = cards.size() == 1
            ? heading
            : formatText(I18n::tr("%1, part %2 of %3"), {heading, std::to_string(i + 1), std::to_string(cards.size())});
        cards[i].notes = I18n::tr("Ask which of these topics matter most to the audience.");
    }
    return cards;
}

lab::Scene makeExerciseCard(const TalkItem& item)
{
    return makeHeadlineCard(item.lab.title,
        item.number.empty() ? std::string() : formatText(I18n::tr("Exercise %1"), {item.number}),
        firstObjectiveOf(item), joined(item.lab.objectives, "\n\n"));
}

lab::Scene makeHandOverCard(const TalkItem& item)
{
    return makeHeadlineCard(I18n::tr("Your turn") + '\n' + item.numberedTitle(), firstObjectiveOf(item),
        formatText(I18n::tr("Open exercise %1 in HA Lab. In %2, we go through it together."),
            {item.number, formatTalkMinutes(item.lab.minutes)}),
        I18n::tr("The exercise comes first, because the demo gives its answers away. Without laptops, go on at once.") +
            "\n\n" + joined(item.lab.objectives, "\n\n"));
}

lab::Scene makeChallengeCard(const TalkItem& item)
{
    return makeHeadlineCard(item.lab.title,
        formatText(
            I18n::tr("Your turn: %1 on HA Lab's start page, %2"), {item.number, formatTalkMinutes(item.lab.minutes)}),
        firstObjectiveOf(item),
        I18n::tr("Let the audience try it, then compare their solutions. The challenge's own demo shows one of them."));
}

lab::Scene makeBreakCard(const TalkItem& item, const TalkItem* next)
{
    return makeHeadlineCard(I18n::tr("Break"),
        next && !next->isBreak() ? formatText(I18n::tr("After the break: %1"), {next->lab.title}) : std::string(),
        formatText(I18n::tr("We continue in %1."), {formatTalkMinutes(item.minutes)}),
        I18n::tr("Say at what time you continue."));
}

lab::Scene makeEndingCard(const std::string& title, const std::string& ending)
{
    return makeHeadlineCard(I18n::tr("Thank you"), title,
        ending.empty() ? I18n::tr("You can repeat each exercise in HA Lab.") : ending,
        I18n::tr("Ask what everybody will check first in their own cluster."));
}

} // namespace halab::app
