// halab labs: lists the available labs. Also provides shell completion for lab names.

#include "base/display_escape.h"
#include "cli/commands.h"
#include "common/command_line.h"
#include "common/data_folder.h"
#include "common/lab_names.h"
#include "common/terminal.h"
#include "common/user_labs.h"
#include "host/disk.h"
#include "host/world.h"
#include "lab/loading/course.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <iterator>
#include <optional>
#include <unistd.h>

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
        std::move(chapter.exercises.begin(), chapter.exercises.end(), std::back_inserter(labs));
    return labs;
}

/// Prints one line per lab: its name, padded to `width`, and its title.
void printLabs(const std::vector<lab::ExerciseSummary>& labs, std::size_t width, const std::string& indent)
{
    for (const auto& summary : labs) {
        const auto description = summary.error.empty()
            ? summary.title
            : "cannot be read: " + summary.error.substr(0, summary.error.find('\n'));
        auto line = indent;
        line += summary.id;
        line.append(width + 2 - summary.id.size(), ' ');
        line += description;
        terminal::line(line);
    }
}

} // namespace

void addLabCompletions(Flags& flags, const std::vector<std::string>& given, const std::vector<std::string>& arguments)
{
    const auto isGiven = [&given](const std::string& name) {
        return std::find(given.begin(), given.end(), name) != given.end();
    };
    const auto offerLabs = [isGiven] {
        std::vector<Flags::Offer> offers;
        for (const auto& summary : allLabs())
            if (!isGiven(summary.id))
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
    flags.offer("timing", [isGiven, &given] {
        std::vector<Flags::Offer> offers;
        for (const auto& summary : allLabs()) {
            for (const auto& timing : summary.timings) {
                const auto isTiming = [&](const Flags::Offer& offer) { return offer.word == timing; };
                if ((given.empty() || isGiven(summary.id)) && std::none_of(offers.begin(), offers.end(), isTiming))
                    offers.push_back({escapeLineForDisplay(timing), {}});
            }
        }
        return offers;
    });
}

int listLabs(const Arguments& arguments)
{
    Flags flags("halab labs", "Lists the labs with their names and titles. Other commands take the name.");
    if (const auto status = parseCommandLine(flags, arguments); !status) {
        terminal::error("halab labs", status.error().toString() + ", try --help");
        return 2;
    }
    if (flags.helpWanted()) {
        terminal::page(flags.help());
        return 0;
    }
    const auto course = loadCourseWithUserLabs();
    if (course.chapters.empty()) {
        terminal::error("halab labs",
            "no labs found, neither next to this program nor in the data folders of this system; install HA Lab again");
        return 1;
    }
    if (course.error)
        terminal::error("halab labs",
            "the labs are listed without chapters, because course.yaml cannot be read: " + course.error->toString());
    std::size_t width = 0;
    for (const auto& chapter : course.chapters)
        for (const auto& summary : chapter.exercises)
            width = std::max(width, summary.id.size());
    // Piped output lists only the labs.
    const bool hasHeadings = isatty(STDOUT_FILENO) == 1 && course.chapters.size() > 1;
    for (const auto& chapter : course.chapters) {
        if (hasHeadings) {
            if (&chapter != &course.chapters.front())
                terminal::line("");
            terminal::line(chapter.title.empty() ? "More exercises" : chapter.title);
        }
        printLabs(chapter.exercises, width, hasHeadings ? "  " : "");
    }
    return 0;
}

} // namespace halab::app
