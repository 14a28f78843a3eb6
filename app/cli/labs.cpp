// halab labs: lists the available labs, or searches them. Also provides shell completion for lab names.

#include "base/display_escape.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/lab_table.h"
#include "common/command_line.h"
#include "common/data_folder.h"
#include "common/lab_names.h"
#include "common/labs/user_labs.h"
#include "common/search/lab_search.h"
#include "common/terminal.h"
#include "host/disk.h"
#include "host/world.h"
#include "lab/loading/course.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <iterator>
#include <optional>
#include <ranges>

namespace halab::app {

namespace {

/// Returns the built-in chapters in teaching order, followed by a chapter with the user's own labs, if any.
lab::Course loadCourseWithUserLabs()
{
    // Completion runs before the command has created an event loop, which the machine host needs.
    std::optional<QCoreApplication> application;
    int argc = 1;
    char name[] = "halab";
    char* argv[] = {name, nullptr};
    if (QCoreApplication::instance() == nullptr)
        application.emplace(argc, argv);
    const auto machine = makeMachineHost();
    auto course = lab::loadCourse(machine->host().disk(), labsFolder());
    if (!course.practice.empty())
        course.chapters.push_back({.title = "Practice", .prerequisites = {}, .exercises = course.practice});
    for (auto& chapter : course.chapters)
        for (auto& summary : chapter.exercises) // `halab run` identifies a lab by its folder name.
            summary.id = QFileInfo(QString::fromStdString(summary.folder)).fileName().toStdString();
    lab::CourseChapter userLabs{.title = "Your own labs", .prerequisites = {}, .exercises = {}};
    for (const auto& folder : listUserLabs()) {
        userLabs.exercises.push_back(lab::summarizeExercise(machine->host().disk(), folder.toStdString()));
        userLabs.exercises.back().id = userLabName(folder).toStdString();
    }
    if (!userLabs.exercises.empty())
        course.chapters.push_back(std::move(userLabs));
    return course;
}

std::vector<lab::ExerciseSummary> allLabs()
{
    std::vector<lab::ExerciseSummary> labs;
    auto course = loadCourseWithUserLabs();
    for (auto& chapter : course.chapters)
        labs.append_range(std::views::as_rvalue(chapter.exercises));
    return labs;
}

/// A lab of the course or of the user, as a row of the output and as the input of a search.
struct ListedLab {
    LabTableRow row;
    SearchableLab searchable;
};

QStringList toQStringList(const std::vector<std::string>& texts)
{
    QStringList out;
    for (const auto& text : texts)
        out << QString::fromStdString(text);
    return out;
}

ListedLab describeLab(const lab::Course& course, const lab::ExerciseSummary& summary)
{
    const auto found = course.entries.find(summary.folder);
    const bool isInCourse = found != course.entries.end();
    const auto entry = isInCourse ? found->second : lab::CourseEntry();
    const auto number = isInCourse ? entry.label() : std::string();
    const auto progressId = isInCourse || !isUserLab(QString::fromStdString(summary.folder))
        ? QString::fromStdString(summary.id)
        : userLabId(QString::fromStdString(summary.folder));
    return {.row = {.number = number,
                .name = summary.id,
                .title = summary.error.empty() ? summary.title
                                               : "cannot be read: " + summary.error.substr(0, summary.error.find('\n')),
                .minutes = summary.isCluster ? 0 : summary.minutes,
                .progress = LabProgress::load(progressId),
                .passPoints = summary.passPoints},
        .searchable = {.number = QString::fromStdString(number),
            .name = QString::fromStdString(summary.id),
            .title = QString::fromStdString(summary.title),
            .objectives = toQStringList(summary.objectives),
            .symptoms = toQStringList(entry.symptoms),
            .stepTexts = QString::fromStdString(summary.says),
            .configuration = QString::fromStdString(summary.configuration),
            .isChallenge = entry.isChallenge}};
}

/// Prints `rows`, and `ending` below them on a terminal. Piped output has only each lab's name and title.
void printLabRows(const std::vector<LabTableRow>& rows, const std::vector<std::string>& ending)
{
    if (const auto columns = terminal::columns()) {
        for (const auto& line : formatLabTable(rows, ending, *columns))
            terminal::line(line);
        return;
    }
    std::size_t width = 0;
    for (const auto& row : rows)
        width = std::max(width, row.name.size());
    for (const auto& row : rows)
        terminal::line(row.name + std::string(width + 2 - row.name.size(), ' ') + row.title);
}

std::string formatRunCommand(const LabTableRow& row)
{
    return "halab run " + (row.number.empty() ? row.name : row.number);
}

void printCourse(const lab::Course& course)
{
    std::vector<LabTableRow> rows;
    for (const auto& chapter : course.chapters) {
        for (const auto& summary : chapter.exercises) {
            rows.push_back(describeLab(course, summary).row);
            if (course.chapters.size() > 1 && &summary == &chapter.exercises.front())
                rows.back().heading = chapter.title.empty() ? "More exercises" : chapter.title;
        }
    }
    std::vector<std::string> ending{"Search by symptom: halab labs paged twice"};
    const auto next = std::ranges::find_if(rows, [](const LabTableRow& row) {
        return !row.progress.finished && row.minutes > 0 && !row.number.starts_with('C'); // challenges are optional
    });
    if (next != rows.end())
        ending.push_back("Your next exercise: " + formatRunCommand(*next));
    printLabRows(rows, ending);
}

/// Prints the labs that match `query`, the best first. Returns the exit code.
int printSearchResults(const lab::Course& course, const std::string& query)
{
    std::vector<LabTableRow> allRows;
    QList<SearchableLab> labs;
    for (const auto& chapter : course.chapters) {
        for (const auto& summary : chapter.exercises) {
            auto lab = describeLab(course, summary);
            allRows.push_back(std::move(lab.row));
            labs << std::move(lab.searchable);
        }
    }
    const auto result = searchLabs(labs, QString::fromStdString(query));
    if (result.matches.isEmpty())
        return reportCommandError(
            "halab labs", "no lab matches '" + query + "'\ntry other words; halab labs lists all labs", 1);
    constexpr std::size_t symptomsShownMax = 5; // more would scroll the best match off a terminal of 24 rows
    std::vector<LabTableRow> rows;
    for (const auto& match : result.matches) {
        rows.push_back(allRows.at(static_cast<std::size_t>(match.labIndex)));
        if (rows.size() <= symptomsShownMax)
            rows.back().symptom = match.symptom.toStdString();
    }
    printLabRows(rows,
        {result.isFromConfigurations ? "No lab's text mentions that. These labs have it in their configuration."
                                     : "Start the best match: " + formatRunCommand(rows.front())});
    return 0;
}

} // namespace

void addLabCompletions(Flags& flags, const std::vector<std::string>& given, const std::vector<std::string>& arguments)
{
    const auto offerLabs = [&given] {
        std::vector<Flags::Offer> offers;
        for (const auto& summary : allLabs())
            if (!std::ranges::contains(given, summary.id))
                offers.push_back({summary.id, escapeLineForDisplay(summary.title)});
        return offers;
    };
    flags.offer("LAB", offerLabs);
    flags.offer("PATH", [offerLabs, arguments] {
        // Shells complete file names only if nothing is offered.
        const auto pattern = QString::fromStdString(arguments.empty() ? "*" : arguments.back() + "*");
        return QDir().entryList({pattern}, QDir::AllEntries | QDir::NoDotAndDotDot).isEmpty()
            ? offerLabs()
            : std::vector<Flags::Offer>();
    });
    flags.offer("timing", [&given] {
        std::vector<Flags::Offer> offers;
        for (const auto& summary : allLabs()) {
            for (const auto& timing : summary.timings) {
                if ((given.empty() || std::ranges::contains(given, summary.id)) &&
                    !std::ranges::contains(offers, timing, &Flags::Offer::word))
                    offers.push_back({escapeLineForDisplay(timing), {}});
            }
        }
        return offers;
    });
}

int listLabs(const Arguments& arguments)
{
    std::vector<std::string> words;
    Flags flags("halab labs",
        "Lists the labs with their numbers, minutes and your progress, or finds a lab by its symptom. Other commands "
        "take a lab's number or name. Piped output has only names and titles. Exit code: 1 if no lab matches.");
    flags.arguments("WORD", words, "What you observe, such as: silences disappear after a restart.");
    if (const auto code = parseOrPrintUsage("halab labs", flags, arguments))
        return *code;
    const auto course = loadCourseWithUserLabs();
    if (course.chapters.empty())
        return reportCommandError("halab labs",
            "no labs found, neither next to this program nor in the data folders of this system; install HA Lab again",
            1);
    if (course.error)
        terminal::error("halab labs",
            "the labs are listed without chapters, because course.yaml cannot be read: " + course.error->toString());
    if (const auto query = trimSpace(joined(words, " ")); !query.empty())
        return printSearchResults(course, query);
    printCourse(course);
    return 0;
}

} // namespace halab::app
