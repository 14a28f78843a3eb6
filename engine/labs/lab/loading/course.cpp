#include "lab/loading/course.h"

#include "base/i18n.h"
#include "base/text.h"
#include "exercise/lab_files.h"
#include "exercise/map_reader.h"
#include "lab/loading/course_index.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace halab::lab {

namespace {

/// Maximum numbers of chapters, and of exercises per chapter. These sanity limits are far above any real course.
constexpr std::size_t chaptersMax = 100, exercisesMax = 1000;
constexpr std::size_t tracksMax = 10, trackDaysMax = 10;
constexpr int breakMinutesMax = 240; ///< Maximum length of a break or a discussion in a course schedule.

/// Returns the elements of the list `key`. Reports an error and returns an empty list if it is missing, empty or longer
/// than `max`.
const std::vector<yaml::Node>& readRequiredList(
    MapReader& fields, std::string_view key, std::size_t max, Reading& reading)
{
    static const std::vector<yaml::Node> none;
    const auto* node = fields.required(key);
    if (node == nullptr)
        return none;
    const auto name = "“" + std::string(key) + "”";
    if (node->kind != yaml::Node::Kind::Sequence || node->items.empty()) {
        reading.complain(*node, name + " must be a list with at least one element");
        return none;
    }
    if (node->items.size() > max) {
        reading.complain(*node, name + " has more than " + std::to_string(max) + " elements");
        return none;
    }
    return node->items;
}

bool isFolderName(const std::string& name) { return !name.empty() && name.front() != '.' && !name.contains('/'); }

/// Parses a folder name and adds it to `seenFolders`. Reports an error and returns an empty string if it is invalid or
/// a duplicate.
std::string readFolderName(
    const yaml::Node& node, std::string_view what, std::set<std::string>& seenFolders, Reading& reading)
{
    std::string name;
    if (!readString(node, what, reading, name))
        return {};
    if (!isFolderName(name))
        reading.complain(node, "“" + name + "” is not the name of a folder next to this file");
    else if (!seenFolders.insert(name).second)
        reading.complain(node, "the exercise “" + name + "” is listed twice");
    else
        return name;
    return {};
}

ChapterPlan readChapter(const yaml::Node& node, std::set<std::string>& seenFolders, Reading& reading)
{
    ChapterPlan chapter;
    MapReader fields(node, "a chapter", reading);
    fields.requiredText("title", chapter.title);
    fields.text("needs", chapter.prerequisites);
    for (const auto& item : readRequiredList(fields, "exercises", exercisesMax, reading))
        chapter.exercises.push_back(readFolderName(item, "an exercise of a chapter", seenFolders, reading));
    if (const auto* challenge = fields.optional("challenge"))
        chapter.challenge = readFolderName(*challenge, "the challenge of a chapter", seenFolders, reading);
    fields.finish();
    return chapter;
}

CourseTrack readTrack(const yaml::Node& node, const std::set<std::string>& inChapters, Reading& reading)
{
    CourseTrack track;
    MapReader fields(node, "a way", reading);
    fields.requiredString("id", track.id);
    fields.requiredText("title", track.title);
    fields.text("about", track.description);
    fields.text("ending", track.ending);
    fields.boolean("main", track.isMainPath);
    fields.integer("discussion", track.discussionMinutes, 0, breakMinutesMax);
    fields.integer("opening", track.openingMinutes, 0, breakMinutesMax);
    fields.integer("closing", track.closingMinutes, 0, breakMinutesMax);
    std::set<std::string> seenFolders;
    for (const auto& day : readRequiredList(fields, "days", trackDaysMax, reading)) {
        if (day.items.empty())
            reading.complain(day, "a day must be a list of labs and breaks");
        track.days.emplace_back();
        for (const auto& entry : day.items) {
            auto& item = track.days.back().emplace_back();
            if (entry.kind == yaml::Node::Kind::Map) {
                MapReader breakFields(entry, "a break", reading);
                breakFields.required("break");
                breakFields.integer("break", item.minutes, 1, breakMinutesMax);
                breakFields.finish();
                continue;
            }
            item.lab = readFolderName(entry, "a lab of a way", seenFolders, reading);
            if (!item.lab.empty() && !inChapters.contains(item.lab))
                reading.complain(entry, "no chapter has the lab “" + item.lab + "”");
        }
    }
    fields.finish();
    return track;
}

std::map<std::string, std::string> readSymptoms(
    const yaml::Node& node, const std::set<std::string>& inChapters, Reading& reading)
{
    std::map<std::string, std::string> symptoms;
    MapReader fields(node, "“symptoms”", reading);
    for (const auto& member : node.members) {
        const std::string& lab = member.key.scalar;
        if (!inChapters.contains(lab))
            reading.complain(member.key, "no chapter has the lab “" + lab + "”");
        fields.text(lab, symptoms[lab]);
    }
    fields.finish();
    return symptoms;
}

std::string folderName(const ExerciseSummary& exercise)
{
    return exercise.folder.substr(exercise.folder.rfind('/') + 1);
}

/// Sets the duration in minutes of each lab in the teaching schedule `track`. Removes labs that are missing or
/// unreadable. Returns false if no lab remains.
bool resolveTrackLabs(const std::vector<ExerciseSummary>& exercises, CourseTrack& track)
{
    for (auto& day : track.days) {
        for (auto& item : day)
            if (const auto found = std::ranges::find(exercises, item.lab, folderName);
                found != exercises.end() && found->error.empty())
                item.minutes = found->minutes + track.discussionMinutes;
        std::erase_if(day, [](const CourseTrack::Item& item) { return item.minutes == 0; });
    }
    std::erase_if(track.days, [](const auto& day) {
        return std::ranges::all_of(day, [](const CourseTrack::Item& item) { return item.lab.empty(); });
    });
    if (track.days.empty())
        return false;
    const auto isLab = [](const CourseTrack::Item& item) { return !item.lab.empty(); };
    std::ranges::find_if(track.days.front(), isLab)->minutes += track.openingMinutes;
    std::ranges::find_if(std::views::reverse(track.days.back()), isLab)->minutes += track.closingMinutes;
    return true;
}

/// Numbers the labs of `chapters`, and gives each its symptoms. `translation` may be nullptr.
std::map<std::string, CourseEntry> makeCourseEntries(
    const std::vector<CourseChapter>& chapters, const CoursePlan& plan, const LabTranslation* translation)
{
    std::map<std::string, CourseEntry> entries;
    int exercises = 0, challenges = 0;
    for (const auto& chapter : chapters) {
        for (const auto& exercise : chapter.exercises) {
            auto& entry = entries[exercise.folder];
            entry.isChallenge = chapter.endsWithChallenge && &exercise == &chapter.exercises.back();
            if (folderName(exercise) != plan.prologue)
                entry.number = entry.isChallenge ? ++challenges : ++exercises;
            const auto english = plan.symptoms.find(folderName(exercise));
            if (english == plan.symptoms.end())
                continue;
            const auto* translated = translation != nullptr ? translation->find(english->second) : nullptr;
            for (const auto& phrase :
                splitAt((translated != nullptr ? translated->text + ";" : "") + english->second, ';'))
                if (auto symptom = trimSpace(phrase); !symptom.empty())
                    entry.symptoms.push_back(std::move(symptom));
        }
    }
    return entries;
}

} // namespace

Result<CoursePlan> loadCoursePlan(const Disk& disk, const std::string& labsFolder)
{
    const auto file = labsFolder + "/course.yaml";
    if (!disk.exists(file))
        return {};
    const auto text = LabFiles::readRegularFile(disk, file);
    HALAB_TRY(text);
    const auto root = yaml::load(*text, file);
    HALAB_TRY(root);
    Reading reading(file);
    MapReader fields(*root, "the course", reading);
    int version = 1;
    if (fields.required("halab") != nullptr && fields.integer("halab", version, 0, 1000) && version != 1)
        reading.complain(*fields.optional("halab"),
            "format version " + std::to_string(version) + " is not supported; use version 1");
    CoursePlan plan;
    std::set<std::string> seenFolders;
    for (const auto& node : readRequiredList(fields, "chapters", chaptersMax, reading))
        plan.chapters.push_back(readChapter(node, seenFolders, reading));
    if (fields.string("prologue", plan.prologue) && !seenFolders.contains(plan.prologue))
        reading.complain(*fields.optional("prologue"), "no chapter has the lab “" + plan.prologue + "”");
    if (fields.optional("ways") != nullptr) {
        for (const auto& node : readRequiredList(fields, "ways", tracksMax, reading)) {
            auto track = readTrack(node, seenFolders, reading);
            if (std::ranges::contains(plan.tracks, track.id, &CourseTrack::id))
                reading.complain(node, "the way “" + track.id + "” is listed twice");
            plan.tracks.push_back(std::move(track));
        }
    }
    if (const auto* symptoms = fields.optional("symptoms"))
        plan.symptoms = readSymptoms(*symptoms, seenFolders, reading);
    fields.finish();
    if (!reading.complaints.empty())
        return std::unexpected(reading.asError());
    return plan;
}

Course loadCourse(const Disk& disk, const std::string& labsFolder)
{
    Course course;
    auto indexed = readCourseIndex(disk, labsFolder);
    auto exercises = indexed ? std::move(*indexed) : listLabs(disk, labsFolder);
    std::ranges::copy_if(exercises, std::back_inserter(course.practice), &ExerciseSummary::hasIncidents);
    std::erase_if(exercises, [](const ExerciseSummary& lab) { return lab.hasIncidents; });
    CoursePlan plan;
    const auto translation = loadTranslation(disk, labsFolder + "/course.yaml", I18n::language()).value_or(nullptr);
    const auto translate = [&](const std::string& text) { return translation ? translation->translate(text) : text; };
    if (auto loaded = loadCoursePlan(disk, labsFolder))
        plan = std::move(*loaded);
    else
        course.error = loaded.error();
    for (auto& track : plan.tracks) {
        track.title = translate(track.title);
        track.description = translate(track.description);
        track.ending = translate(track.ending);
        if (resolveTrackLabs(exercises, track))
            course.tracks.push_back(std::move(track));
    }
    for (auto& planned : plan.chapters) {
        if (!planned.challenge.empty())
            planned.exercises.push_back(planned.challenge);
        CourseChapter chapter{
            .title = translate(planned.title), .prerequisites = translate(planned.prerequisites), .exercises = {}};
        for (const auto& name : planned.exercises) {
            const auto found = std::ranges::find(exercises, name, folderName);
            if (found == exercises.end()) {
                course.missingExercises.push_back(name);
                continue;
            }
            chapter.exercises.push_back(std::move(*found));
            chapter.endsWithChallenge = name == planned.challenge;
            exercises.erase(found);
        }
        if (!chapter.exercises.empty())
            course.chapters.push_back(std::move(chapter));
    }
    if (!exercises.empty()) {
        std::ranges::stable_sort(exercises, {}, &ExerciseSummary::title);
        course.chapters.push_back({.title = {}, .prerequisites = {}, .exercises = std::move(exercises)});
    }
    course.entries = makeCourseEntries(course.chapters, plan, translation.get());
    return course;
}

} // namespace halab::lab
