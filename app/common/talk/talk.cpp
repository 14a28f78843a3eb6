#include "common/talk/talk.h"

#include "base/i18n.h"
#include "common/closest_word.h"
#include "common/data_folder.h"
#include "common/lab_names.h"
#include "common/talk/talk_cards.h"
#include "common/talk/talk_frame.h"
#include "host/world.h"
#include "lab/loading/course.h"

#include <algorithm>

namespace halab::app {

namespace {

using TalkDays = std::vector<std::vector<TalkItem>>;

/// Returns the course's lab that `item` names, or a break if there is none.
TalkItem toTalkItem(const lab::Course& course, const lab::CourseTrack& track, const lab::CourseTrack::Item& item)
{
    for (const auto& chapter : course.chapters) {
        for (const auto& exercise : chapter.exercises) {
            if (!exercise.folder.ends_with('/' + item.lab))
                continue;
            const auto& entry = course.entries.at(exercise.folder);
            return {.lab = exercise,
                .number = entry.label(),
                .minutes = item.minutes,
                .demoMinutes = track.discussionMinutes,
                .isAnnouncedOnly = entry.isChallenge,
                .hasHandOver = !entry.isChallenge};
        }
    }
    return {.minutes = item.minutes};
}

TalkPart planItem(const TalkItem& item, const TalkItem* next, const std::string& timing)
{
    if (item.isBreak())
        return {.title = I18n::tr("Break"), .cards = {makeBreakCard(item, next)}};
    const TalkAssignment assignment{.labFolder = item.lab.folder, .minutes = item.lab.minutes};
    if (item.isAnnouncedOnly)
        return {.title = item.numberedTitle(), .cards = {makeChallengeCard(item)}, .assignment = assignment};
    return {.title = item.numberedTitle(),
        .cards = {item.hasHandOver ? makeHandOverCard(item) : makeExerciseCard(item)},
        .labFolder = item.lab.folder,
        .timing = std::ranges::contains(item.lab.timings, timing) ? timing : std::string(),
        .demoMinutes = item.demoMinutes,
        .assignment = item.hasHandOver ? assignment : TalkAssignment()};
}

Talk arrangeTalk(const lab::CourseTrack& track, const TalkDays& days, const std::string& timing)
{
    const auto titleCard = makeTitleCard(track.title, track.description);
    Talk talk{.title = track.title.empty() ? titleCard.headline : track.title, .trackId = track.id, .timing = timing};
    std::ranges::replace(talk.title, '\n', ' ');
    talk.parts.push_back({.title = talk.title, .cards = {titleCard}, .invitesAudience = true});
    const bool isFramed = !track.id.empty(); // a list of labs is a part of somebody else's talk
    if (isFramed) {
        const auto setupCard = makeSetupCard();
        talk.parts.push_back({.title = setupCard.caption, .cards = {setupCard}, .invitesAudience = true});
        talk.parts.push_back({.title = I18n::tr("Why two of each?"), .cards = makeIntroductionCards()});
    }
    for (std::size_t day = 0; day < days.size(); ++day) {
        const auto& items = days[day];
        const std::string agenda =
            days.size() == 1 ? I18n::tr("Agenda") : formatText(I18n::tr("Agenda of day %1"), {std::to_string(day + 1)});
        talk.parts.push_back({.title = agenda, .cards = makeAgendaCards(agenda, items)});
        for (std::size_t i = 0; i < items.size(); ++i)
            talk.parts.push_back(planItem(items[i], i + 1 < items.size() ? &items[i + 1] : nullptr, timing));
    }
    if (isFramed)
        talk.parts.push_back({.title = I18n::tr("The whole pair"), .cards = makeConclusionCards()});
    const auto endingCard = makeEndingCard(track.title, track.ending);
    talk.parts.push_back({.title = endingCard.headline, .cards = {endingCard}});
    return talk;
}

QStringList listTrackNames()
{
    QStringList names;
    if (const auto plan = lab::loadCoursePlan(makeMachineHost()->host().disk(), labsFolder()))
        for (const auto& track : plan->tracks)
            names << QString::fromStdString(track.id);
    return names;
}

} // namespace

std::optional<Talk> planTrackTalk(const std::string& courseFolder, const std::string& id, const std::string& timing)
{
    const auto course = lab::loadCourse(makeMachineHost()->host().disk(), courseFolder);
    const auto track = std::ranges::find(course.tracks, id, &lab::CourseTrack::id);
    if (track == course.tracks.end())
        return std::nullopt;
    TalkDays days;
    for (const auto& day : track->days) {
        auto& items = days.emplace_back();
        for (const auto& item : day)
            items.push_back(toTalkItem(course, *track, item));
    }
    return arrangeTalk(*track, days, timing);
}

Talk planLabTalk(const std::string& folder, const std::string& timing)
{
    const auto title = lab::summarizeExercise(makeMachineHost()->host().disk(), folder).title;
    return {.title = title, .parts = {{.title = title, .labFolder = folder, .timing = timing}}, .timing = timing};
}

Result<Talk> planTalkOfLabs(const std::vector<std::string>& names, const std::string& timing)
{
    const auto machine = makeMachineHost();
    const auto course = lab::loadCourse(machine->host().disk(), labsFolder());
    std::vector<TalkItem> items;
    for (const auto& name : names) {
        const auto folder = findLab(name);
        HALAB_TRY(folder);
        const auto summary = lab::summarizeExercise(machine->host().disk(), *folder);
        if (!summary.error.empty())
            return fail(ErrorKind::InvalidInput, summary.error);
        if (summary.isCluster)
            return fail(
                ErrorKind::InvalidInput, name + ": " + I18n::tr("A cluster without steps has no scenes of its own."));
        const auto entry = course.entries.find(*folder);
        items.push_back({.lab = summary,
            .number = entry == course.entries.end() ? std::string() : entry->second.label(),
            .minutes = summary.minutes});
    }
    return arrangeTalk({}, {items}, timing);
}

Result<Talk> planNamedTalk(const std::vector<std::string>& names, const std::string& timing)
{
    const auto preferredTiming = timing.empty() ? std::string("classroom") : timing;
    Result<Talk> talk;
    if (names.size() != 1)
        talk = planTalkOfLabs(names, preferredTiming);
    else if (const auto folder = findLab(names.front()))
        talk = planLabTalk(*folder, timing);
    else if (const auto track = planTrackTalk(labsFolder(), names.front(), preferredTiming))
        talk = *track;
    else
        return std::unexpected(suggestTrack(names.front(), folder.error()));
    if (talk && !timing.empty() && !std::ranges::contains(talk->parts, timing, &TalkPart::timing))
        return fail(ErrorKind::NotFound, "none of these labs has the timing '" + timing + "'");
    return talk;
}

Error suggestTrack(const std::string& name, Error labError)
{
    const auto tracks = listTrackNames();
    if (tracks.contains(closestWord(QString::fromStdString(name), listLabNames() + tracks)))
        labError.message = "there is no lab or track '" + name + "'" + formatSuggestion(name, tracks);
    return labError;
}

bool namesTalk(const std::vector<std::string>& names)
{
    if (names.size() != 1)
        return !names.empty() && (isLabNumber(names.front()) || findLab(names.front()));
    return listTrackNames().contains(QString::fromStdString(names.front())) && !findLab(names.front());
}

} // namespace halab::app
