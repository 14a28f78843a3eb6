#include "commands/lab_console.h"

#include "base/text.h"
#include "lab/nodes/faults.h"
#include "program/export_folder.h"
#include "program/terminal.h"

#include "deploy/cluster/cluster.h"
#include "deploy/cluster/pictured_export.h"
#include "deploy/sources/running_lab.h"
#include "deploy/trial/tried_export.h"
#include "host/world.h"
#include "lab/exercise/exercise.h"
#include "lab/nodes/kinds.h"
#include "lab/runner/runner.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <optional>
#include <sstream>

namespace halab::app {

namespace lab_console_detail {

/// What a line asks to be done to the lab; nothing where it is no fault. A bad link has numbers, which only files can say.
std::optional<lab::LabCommand> commandOf(const std::string& verb, const std::string& rest)
{
    const auto* fault = lab::faultNamed(verb);
    using Target = lab::Fault::Target;
    if (!fault || (fault->target != Target::Node && fault->target != Target::Pair))
        return std::nullopt;
    lab::LabCommand command{.fault = verb, .node = rest, .other = {}};
    if (fault->target == lab::Fault::Target::Pair) {
        std::istringstream ends(rest);
        ends >> command.node >> command.other;
    }
    return command;
}

const lab::QuestionView* openQuestion(const lab::GuideView& guide)
{
    if (guide.currentStep < 0)
        return nullptr;
    for (const auto& check : guide.steps[static_cast<std::size_t>(guide.currentStep)].checks) {
        if (check.verdict != lab::Verdict::Pass && !check.questions.empty())
            return &check.questions.front();
    }
    return nullptr;
}

std::string answer(lab::Session& session, const std::string& text)
{
    const auto guide = session.snapshot().guide;
    const auto* question = openQuestion(guide);
    if (!question)
        return "There is no open question.";
    auto value = text;
    if (!question->choices.empty()) {
        std::size_t number = 0;
        std::from_chars(text.data(), text.data() + text.size(), number);
        if (number < 1 || number > question->choices.size())
            return "Enter the number of your choice, from 1 to " + std::to_string(question->choices.size()) + ".";
        value = question->choices[number - 1];
    }
    session.answer(question->id, value);
    return {};
}

std::string hint(lab::Session& session)
{
    const auto guide = session.snapshot().guide;
    if (guide.currentStep < 0)
        return "No step is running.";
    const auto& hints = guide.steps[static_cast<std::size_t>(guide.currentStep)].hints;
    for (std::size_t i = 0; i < hints.size(); ++i) {
        if (!hints[i].available || hints[i].shown)
            continue;
        (void)session.showHint(i);
        return "Hint: " + hints[i].text;
    }
    return "There is no hint yet.";
}

std::string redesign(lab::Session& session, const lab::Redesign& change, const std::string& done)
{
    const auto result = session.redesign(change, lab::Actor::Student);
    return !result ? result.error().message + "." : result->empty() ? "" : done + *result + ".";
}

/// "NAME PLACE", or only the first.
std::pair<std::string, std::string> twoWords(const std::string& text)
{
    const auto blank = std::min(text.find(' '), text.size());
    return {text.substr(0, blank), text.substr(std::min(text.find_first_not_of(' ', blank), text.size()))};
}

std::string move(lab::Session& session, const std::string& rest)
{
    const auto [name, to] = twoWords(rest);
    return to.empty() ? "Name a node and a machine or zone: move NODE PLACE."
                      : redesign(session, {.verb = lab::Redesign::move, .name = name, .to = to}, "Moved to ");
}

std::string remove(lab::Session& session, const std::string& name)
{
    const auto& exercise = session.exercise();
    const bool isPlace = exercise.site.machine(name) || std::ranges::count(exercise.site.zones, name) > 0;
    return isPlace && !exercise.node(name) ? redesign(session, {.verb = lab::Redesign::remove, .name = name}, "Removed ")
                                           : said(session.removeNode(name, lab::Actor::Student));
}

std::string add(lab::Session& session, const std::string& word)
{
    if (const auto [what, zone] = twoWords(word); what == "machine" || word == "zone")
        return redesign(session, {.verb = "add-" + what, .to = zone}, "Added ");
    const auto* kind = lab::kindNamed(word);
    if (!kind)
        return "Name the kind of node: add " + joined(lab::kinds(), "|", &lab::KindInfo::word) + ".";
    const auto name = session.addNode(kind->kind, lab::Actor::Student);
    return name ? "Added " + *name + "." : name.error().message + ".";
}

/// A folder that `run` and the window open again.
std::string save(const lab::Session& session, const std::string& folder)
{
    const auto machine = makeMachineHost();
    Disk& disk = machine->host().disk();
    if (folder.empty())
        return "Name a folder: save FOLDER.";
    if (disk.exists(folder + "/lab.yaml"))
        return folder + " already contains a lab. Choose another folder.";
    const auto files = session.asLabFiles();
    for (const auto& [path, text] : files) {
        if (disk.exists(folder + "/" + path))
            return folder + "/" + path + " already exists and will not be overwritten. Choose an empty folder.";
    }
    const auto written = deploy::writeCluster(disk, folder, {.files = files, .notes = {}});
    return written ? "Saved to " + folder + "." : written.error().toString() + ".";
}

/// The lab as it is now, as files for real servers.
std::string exportTo(const lab::Session& session, const std::string& rest)
{
    std::istringstream words(rest);
    std::string word, folder;
    words >> word;
    std::getline(words >> std::ws, folder);
    const auto* target = deploy::targetNamed(word);
    if (!target || folder.empty())
        return "Name a target and a folder: export " + joined(deploy::targets(), "|", &deploy::Target::name) +
            " FOLDER.";
    const auto machine = makeMachineHost();
    const auto& exercise = session.exercise();
    const auto now =
        deploy::readRunningLab(machine->host().disk(), exercise.folder, exercise.timing, session.asLabFiles());
    auto made = now ? deploy::picturedExport(*now, *target, {}) : tl::unexpected(now.error());
    std::string doubts;
    if (made) {
        made = deploy::tried(std::move(*made));
        for (const deploy::Outcome& outcome : made->outcomes)
            if (outcome.verdict != deploy::Outcome::Verdict::Held)
                doubts += " " + deploy::sentenceOf(outcome);
    }
    const auto saved = made ? saveExport(*made, folder, false) : tl::unexpected(made.error());
    return saved
        ? "Exported " + std::to_string(made->files.size()) + " files to " + folder + ". Start with its README.md." + doubts
        : saved.error().toString() + ".";
}

std::string said(const Status& status) { return status ? std::string() : status.error().message + "."; }

} // namespace lab_console_detail

std::string LabConsole::help(bool isCluster)
{
    std::string out = "Commands: ";
    for (const auto& fault : lab::faults()) {
        if (fault.target == lab::Fault::Target::Node)
            out += std::string(fault.word) + " NODE, ";
        else if (fault.target == lab::Fault::Target::Pair)
            out += std::string(fault.word) + " NODE NODE, ";
    }
    return out + (isCluster ? "add " + joined(lab::kinds(), "|", &lab::KindInfo::word) + "|machine|zone, move NODE PLACE, undo, remove NAME, restore NODE, save FOLDER, " : "answer VALUE, play, hint, again, solve, skip, ") +
        "export TARGET FOLDER, quit.";
}

std::string LabConsole::obey(lab::Session& session, const std::string& line)
{
    namespace detail = lab_console_detail;
    std::istringstream words(line);
    std::string verb, rest;
    words >> verb;
    std::getline(words >> std::ws, rest);
    while (rest.ends_with(' '))
        rest.pop_back();
    if (verb.empty())
        return {};
    if (verb == "quit" || verb == "exit") {
        m_left = true;
        return {};
    }
    if (const auto command = detail::commandOf(verb, rest))
        return detail::said(session.perform(*command, lab::Actor::Student));
    if (verb == "add")
        return detail::add(session, rest);
    if (verb == "remove")
        return detail::remove(session, rest);
    if (verb == "move")
        return detail::move(session, rest);
    if (verb == "undo")
        return detail::redesign(session, {.verb = lab::Redesign::undo}, {});
    if (verb == "restore")
        return detail::said(session.restoreNode(rest, lab::Actor::Student));
    if (verb == "save")
        return detail::save(session, rest);
    if (verb == "export")
        return detail::exportTo(session, rest);
    if (verb == "answer")
        return detail::answer(session, rest);
    if (verb == "play")
        return detail::said(session.play());
    if (verb == "hint")
        return detail::hint(session);
    if (verb == "again" || verb == "solve")
        return repeat(session, verb == "solve");
    if (verb == "skip")
        return detail::said(session.skipStep());
    return help(session.exercise().isCluster());
}

/// The current step begins again, or the lab does it.
std::string LabConsole::repeat(const lab::Session& session, bool solve)
{
    if (session.runner().currentStep() < 0)
        return "No step is running.";
    if (solve)
        m_pilot.solveStep();
    else
        m_pilot.beginStepAgain(lab::journal::Beginning::AsItWas);
    return {};
}

bool LabConsole::attend()
{
    constexpr std::size_t typedMax = 64 * 1024; // then the lab has its turn, however much comes
    pollfd input{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0};
    while (m_open && m_typed.size() < typedMax && poll(&input, 1, 0) > 0) {
        char buffer[512];
        const auto count = read(STDIN_FILENO, buffer, sizeof buffer);
        if (count <= 0) {
            m_open = false; // nobody types any more; what comes from outside still counts
            break;
        }
        m_typed.append(buffer, static_cast<std::size_t>(count));
    }
    for (auto end = m_typed.find('\n'); end != std::string::npos; end = m_typed.find('\n')) {
        const auto line = m_typed.substr(0, end);
        m_typed.erase(0, end + 1);
        if (const auto answer = obey(*m_pilot.run(), line); !answer.empty())
            terminal::lines("", answer);
    }
    if (m_typed.size() >= typedMax)
        m_typed.clear(); // no line is that long
    return !m_left && !m_pilot.needsNewRun();
}

} // namespace halab::app
