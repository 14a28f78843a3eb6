#include "lab/loading/course.h"

#include "base/words.h"
#include "exercise/lab_files.h"
#include "exercise/map_reader.h"

#include <algorithm>
#include <set>

namespace halab::lab {

namespace course_detail {

constexpr std::size_t chaptersMax = 100, exercisesMax = 1000; ///< Sanity limits, far above any real course.
constexpr std::size_t waysMax = 10, daysMax = 10;
constexpr int pauseMinutesMax = 240; ///< Limit for a break or a discussion.

/// Returns the elements of the list `key`. Reports an error and returns an empty list if it is missing, empty or longer
/// than `max`.
const std::vector<yaml::Node>& listOf(MapReader& fields, std::string_view key, std::size_t max, Reading& reading)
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

bool isFolderName(const std::string& name)
{
    return !name.empty() && name.front() != '.' && name.find('/') == std::string::npos;
}

/// Parses a folder name and adds it to `seenFolders`. Reports an error and returns an empty string if it is invalid or
/// a duplicate.
std::string readFolder(const yaml::Node& node, std::string_view what, std::set<std::string>& named, Reading& reading)
{
    std::string name;
    if (!readString(node, what, reading, name))
        return {};
    if (!isFolderName(name))
        reading.complain(node, "“" + name + "” is not the name of a folder next to this file");
    else if (!named.insert(name).second)
        reading.complain(node, "the exercise “" + name + "” is listed twice");
    else
        return name;
    return {};
}

ChapterPlan readChapter(const yaml::Node& node, std::set<std::string>& named, Reading& reading)
{
    ChapterPlan chapter;
    MapReader fields(node, "a chapter", reading);
    fields.required("title");
    fields.text("title", chapter.title);
    fields.text("needs", chapter.needs);
    for (const auto& item : listOf(fields, "exercises", exercisesMax, reading))
        chapter.exercises.push_back(readFolder(item, "an exercise of a chapter", named, reading));
    if (const auto* challenge = fields.optional("challenge"))
        chapter.challenge = readFolder(*challenge, "the challenge of a chapter", named, reading);
    fields.finish();
    return chapter;
}

CourseWay readWay(const yaml::Node& node, const std::set<std::string>& inChapters, Reading& reading)
{
    CourseWay way;
    MapReader fields(node, "a way", reading);
    fields.required("id");
    fields.string("id", way.id);
    fields.required("title");
    fields.text("title", way.title);
    fields.text("about", way.about);
    fields.integer("discussion", way.discussion, 0, pauseMinutesMax);
    std::set<std::string> named;
    for (const auto& day : listOf(fields, "days", daysMax, reading)) {
        if (day.items.empty())
            reading.complain(day, "a day must be a list of labs and breaks");
        way.days.emplace_back();
        for (const auto& entry : day.items) {
            auto& item = way.days.back().emplace_back();
            if (entry.kind == yaml::Node::Kind::Map) {
                MapReader pause(entry, "a break", reading);
                pause.required("break");
                pause.integer("break", item.minutes, 1, pauseMinutesMax);
                pause.finish();
                continue;
            }
            item.lab = readFolder(entry, "a lab of a way", named, reading);
            if (!item.lab.empty() && !inChapters.contains(item.lab))
                reading.complain(entry, "no chapter has the lab “" + item.lab + "”");
        }
    }
    fields.finish();
    return way;
}

std::string folderName(const ExerciseSummary& exercise)
{
    return exercise.folder.substr(exercise.folder.rfind('/') + 1);
}

/// Fills in the minutes of the track's labs, and drops missing or unreadable labs. Returns false if no lab remains.
bool fitTo(const std::vector<ExerciseSummary>& exercises, CourseWay& way)
{
    for (auto& day : way.days) {
        for (auto& item : day)
            if (const auto found = std::ranges::find(exercises, item.lab, folderName);
                found != exercises.end() && found->error.empty())
                item.minutes = found->minutes + way.discussion;
        std::erase_if(day, [](const CourseWay::Item& item) { return item.minutes == 0; });
    }
    std::erase_if(way.days, [](const auto& day) {
        return std::ranges::all_of(day, [](const CourseWay::Item& item) { return item.lab.empty(); });
    });
    return !way.days.empty();
}

} // namespace course_detail

Result<CoursePlan> loadCoursePlan(const Disk& disk, const std::string& labsFolder)
{
    const auto file = labsFolder + "/course.yaml";
    if (!disk.exists(file))
        return {};
    const auto text = LabFiles::readPlain(disk, file);
    HALAB_TRY(text);
    const auto root = yaml::load(*text, file);
    if (!root)
        return tl::unexpected(root.error());
    Reading reading(file);
    MapReader fields(*root, "the course", reading);
    int version = 1;
    if (fields.required("halab") != nullptr && fields.integer("halab", version, 0, 1000) && version != 1)
        reading.complain(*fields.optional("halab"),
            "format version " + std::to_string(version) + " is not supported; use version 1");
    CoursePlan plan;
    std::set<std::string> named;
    for (const auto& node : course_detail::listOf(fields, "chapters", course_detail::chaptersMax, reading))
        plan.chapters.push_back(course_detail::readChapter(node, named, reading));
    if (fields.optional("ways") != nullptr) {
        for (const auto& node : course_detail::listOf(fields, "ways", course_detail::waysMax, reading)) {
            auto way = course_detail::readWay(node, named, reading);
            if (std::ranges::count(plan.ways, way.id, &CourseWay::id) > 0)
                reading.complain(node, "the way “" + way.id + "” is listed twice");
            plan.ways.push_back(std::move(way));
        }
    }
    fields.finish();
    if (!reading.complaints.empty())
        return tl::unexpected(reading.asError());
    return plan;
}

Course findCourse(const Disk& disk, const std::string& labsFolder)
{
    Course course;
    auto exercises = listExercises(disk, labsFolder);
    CoursePlan plan;
    const auto translation = loadTranslation(disk, labsFolder + "/course.yaml", Words::language()).value_or(nullptr);
    const auto shown = [&](const std::string& text) { return translation ? translation->of(text) : text; };
    if (auto loaded = loadCoursePlan(disk, labsFolder))
        plan = std::move(*loaded);
    else
        course.mistake = loaded.error();
    for (auto& way : plan.ways) {
        way.title = shown(way.title);
        way.about = shown(way.about);
        if (course_detail::fitTo(exercises, way))
            course.ways.push_back(std::move(way));
    }
    for (auto& planned : plan.chapters) {
        if (!planned.challenge.empty())
            planned.exercises.push_back(planned.challenge);
        Chapter chapter{.title = shown(planned.title), .needs = shown(planned.needs), .exercises = {}};
        for (const auto& name : planned.exercises) {
            const auto found = std::find_if(exercises.begin(), exercises.end(),
                [&](const ExerciseSummary& one) { return course_detail::folderName(one) == name; });
            if (found == exercises.end()) {
                course.awaited.push_back(name);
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
        std::stable_sort(exercises.begin(), exercises.end(),
            [](const ExerciseSummary& a, const ExerciseSummary& b) { return a.title < b.title; });
        course.chapters.push_back({.title = {}, .needs = {}, .exercises = std::move(exercises)});
    }
    return course;
}

} // namespace halab::lab
