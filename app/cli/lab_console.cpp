#include "cli/lab_console.h"

#include "analysis/cluster/cluster.h"
#include "analysis/cluster/pictured_export.h"
#include "analysis/running_lab.h"
#include "analysis/trial/tried_export.h"
#include "base/durations.h"
#include "base/text.h"
#include "cli/node_files.h"
#include "cli/text_chart.h"
#include "cluster/nodes/faults.h"
#include "cluster/nodes/kinds.h"
#include "common/alert_labels.h"
#include "common/export_folder.h"
#include "common/terminal.h"
#include "exercise/exercise.h"
#include "host/world.h"
#include "lab/runner/posted_alerts.h"
#include "lab/runner/runner.h"

#include <QByteArray>

#include <algorithm>
#include <charconv>
#include <optional>
#include <sstream>
#include <unistd.h>

namespace halab::app {

namespace lab_console_detail {

/// The text to print in response to a console command (possibly empty), or the reason for rejecting it.
using Said = Result<std::string>;
using Target = lab::Fault::Target;

tl::unexpected<Error> refuse(std::string sentence) { return fail(ErrorKind::InvalidInput, std::move(sentence)); }

Said said(const Status& status) { return status ? Said() : refuse(status.error().message + "."); }

/// Returns the syntax of a fault's command, such as "block.port NODE NODE PORT". Empty if the fault is available only
/// in lab files.
std::string usageOf(const lab::Fault& fault)
{
    const bool isOfNode = fault.target == Target::Node || fault.target == Target::Clock;
    if (!isOfNode && !fault.isOfPlace() && fault.target != Target::Pair)
        return {};
    auto out = std::string(fault.word);
    out += isOfNode ? " NODE" : !fault.isOfPlace() ? " NODE NODE" : fault.target == Target::Zone ? " ZONE" : " MACHINE";
    if (fault.value.key.empty())
        return out;
    return out + " " + (fault.value.isSpan ? "DURATION" : QByteArray(fault.value.key.data()).toUpper().toStdString());
}

Said perform(lab::Session& session, const lab::Fault& fault, const std::string& rest)
{
    const auto words = typedWords(rest);
    if (words.size() + 1 != typedWords(usageOf(fault)).size())
        return refuse("Write it so: " + usageOf(fault) + ".");
    lab::LabCommand command{.fault = std::string(fault.word), .node = {}, .other = {}};
    (fault.isOfPlace() ? command.place : command.node) = words.front();
    if (fault.target == Target::Pair)
        command.other = words[1];
    if (!fault.value.key.empty())
        HALAB_TRY(said(lab::readValue(fault, words.back(), command)));
    return said(session.perform(command, lab::Actor::Student));
}

/// Posts an alert to all Alertmanagers and keeps resending it, as a Prometheus would.
Said fire(lab::Session& session, const std::string& rest)
{
    const auto labels = readNamedAlert(rest);
    if (!labels)
        return refuse("Write it so: fire NAME [LABEL=VALUE …]. In this line, " + labels.error().message + ".");
    lab::PostedAlert alert{.nodes = {}, .labels = *labels};
    for (const auto& node : session.exercise().nodes)
        if (node.kind == lab::NodeKind::Alertmanager)
            alert.nodes.push_back(node.name);
    if (alert.nodes.empty())
        return refuse("This lab has no Alertmanager that could take the alert.");
    const auto fired = session.fire(alert, [](const Status& taken) {
        if (!taken)
            terminal::lines("", taken.error().message + ".");
    });
    return fired ? Said() : refuse(fired.error().message + ".");
}

Said resolve(lab::Session& session, const std::string& rest)
{
    const auto words = typedWords(rest);
    if (words.size() != 1)
        return refuse("Write it so: resolve NAME.");
    bool isKnown = false;
    for (const auto& alert : session.snapshot().fired) {
        const auto name = alert.labels.find("alertname");
        if (name == alert.labels.end() || name->second != words.front())
            continue;
        HALAB_TRY(said(session.resolve(alert.id)));
        isKnown = true;
    }
    return isKnown ? Said() : refuse("No alert “" + words.front() + "” that you have fired is still firing.");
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

Said answer(lab::Session& session, const std::string& text)
{
    const auto guide = session.snapshot().guide;
    const auto* question = openQuestion(guide);
    if (!question)
        return refuse("There is no open question.");
    auto value = text;
    if (!question->choices.empty()) {
        std::size_t number = 0;
        std::from_chars(text.data(), text.data() + text.size(), number);
        if (number < 1 || number > question->choices.size())
            return refuse(
                "Enter the number of your choice, from 1 to " + std::to_string(question->choices.size()) + ".");
        value = question->choices[number - 1];
    }
    session.answer(question->id, value);
    return {};
}

Said hint(lab::Session& session)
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

Said redesign(lab::Session& session, const lab::Redesign& change, const std::string& done)
{
    const auto result = session.redesign(change, lab::Actor::Student);
    return result ? Said(result->empty() ? "" : done + *result + ".") : refuse(result.error().message + ".");
}

/// Splits `text` into its first word and the remainder, which may be empty.
std::pair<std::string, std::string> twoWords(const std::string& text)
{
    const auto blank = std::min(text.find(' '), text.size());
    return {text.substr(0, blank), text.substr(std::min(text.find_first_not_of(' ', blank), text.size()))};
}

Said move(lab::Session& session, const std::string& rest)
{
    const auto [name, to] = twoWords(rest);
    return to.empty() ? refuse("Name a node and a machine or zone: move NODE PLACE.")
                      : redesign(session, {.verb = lab::Redesign::move, .name = name, .to = to}, "Moved to ");
}

Said remove(lab::Session& session, const std::string& name)
{
    const auto& exercise = session.exercise();
    const bool isPlace = exercise.site.machine(name) || std::ranges::count(exercise.site.zones, name) > 0;
    return isPlace && !exercise.node(name)
        ? redesign(session, {.verb = lab::Redesign::remove, .name = name}, "Removed ")
        : said(session.removeNode(name, lab::Actor::Student));
}

Said add(lab::Session& session, const std::string& word)
{
    if (const auto [what, zone] = twoWords(word); what == "machine" || word == "zone")
        return redesign(session, {.verb = "add-" + what, .to = zone}, "Added ");
    const auto* kind = lab::kindNamed(word);
    if (!kind)
        return refuse("Name the kind of node: add " + joined(lab::kinds(), "|", &lab::KindInfo::word) + ".");
    const auto name = session.addNode(kind->kind, lab::Actor::Student);
    return name ? Said("Added " + *name + ".") : refuse(name.error().message + ".");
}

/// Saves the lab as a folder that `halab run` and the GUI can open.
Said save(const lab::Session& session, const std::string& folder)
{
    const auto machine = makeMachineHost();
    Disk& disk = machine->host().disk();
    if (folder.empty())
        return refuse("Name a folder: save FOLDER.");
    if (disk.exists(folder + "/lab.yaml"))
        return refuse(folder + " already contains a lab. Choose another folder.");
    const auto files = session.asLabFiles();
    for (const auto& [path, text] : files) {
        if (disk.exists(folder + "/" + path))
            return refuse(folder + "/" + path + " already exists and will not be overwritten. Choose an empty folder.");
    }
    const auto written = deploy::writeCluster(disk, folder, {.files = files, .notes = {}});
    return written ? Said("Saved to " + folder + ".") : refuse(written.error().toString() + ".");
}

/// Exports the lab in its current state as files for real servers.
Said exportTo(const lab::Session& session, const std::string& rest)
{
    std::istringstream words(rest);
    std::string word, folder;
    words >> word;
    std::getline(words >> std::ws, folder);
    const auto* target = deploy::targetNamed(word);
    if (!target || folder.empty())
        return refuse(
            "Name a target and a folder: export " + joined(deploy::targets(), "|", &deploy::Target::name) + " FOLDER.");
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
    if (!saved)
        return refuse(saved.error().toString() + ".");
    return "Exported " + std::to_string(made->files.size()) + " files to " + folder + ". Start with its README.md." +
        doubts;
}

} // namespace lab_console_detail

std::string LabConsole::help(bool isCluster)
{
    std::string out = "Commands: ";
    for (const auto& fault : lab::faults())
        if (const auto usage = lab_console_detail::usageOf(fault); !usage.empty())
            out += usage + ", ";
    out += "fire NAME [LABEL=VALUE …], resolve NAME, wait DURATION, ";
    out += "log NODE, show NODE [FILE], edit NODE FILE YOUR-FILE, set NODE FILE PATH VALUE, flag NODE NAME=VALUE …, ";
    return out +
        (isCluster ? "add " + joined(lab::kinds(), "|", &lab::KindInfo::word) +
                    "|machine|zone, move NODE PLACE, undo, remove NAME, restore NODE, save FOLDER, "
                   : "answer VALUE, play, chart, hint, again, solve, skip, ") +
        "export TARGET FOLDER, quit.";
}

Result<std::string> LabConsole::obey(lab::Session& session, const std::string& line)
{
    namespace detail = lab_console_detail;
    std::istringstream words(line);
    std::string verb, rest;
    words >> verb;
    std::getline(words >> std::ws, rest);
    if (verb == "quit" || verb == "exit") {
        m_left = true;
        return {};
    }
    if (const auto* fault = lab::faultNamed(verb); fault && !detail::usageOf(*fault).empty())
        return detail::perform(session, *fault, rest);
    if (verb == "wait")
        return wait(session, rest);
    if (verb == "log")
        return logOfNode(session, typedWords(rest));
    if (verb == "show")
        return showNodeFile(session, typedWords(rest));
    if (verb == "edit" || verb == "set")
        return changeNodeFile(session, typedWords(rest), verb == "edit");
    if (verb == "flag")
        return changeNodeFlags(session, typedWords(rest));
    if (verb == "fire")
        return detail::fire(session, rest);
    if (verb == "resolve")
        return detail::resolve(session, rest);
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
    if (verb == "chart")
        return chart(session);
    if (verb == "hint")
        return detail::hint(session);
    if (verb == "again" || verb == "solve")
        return repeat(session, verb == "solve");
    if (verb == "skip")
        return detail::said(session.skipStep());
    const auto all = help(session.exercise().isCluster());
    return verb == "help" ? detail::Said(all) : detail::refuse("There is no command “" + verb + "”.\n" + all);
}

Result<std::string> LabConsole::repeat(const lab::Session& session, bool solve)
{
    if (session.runner().currentStep() < 0)
        return lab_console_detail::refuse("No step is running.");
    if (solve)
        m_pilot.solveStep();
    else
        m_pilot.beginStepAgain(lab::journal::Beginning::AsItWas);
    return {};
}

Result<std::string> LabConsole::chart(lab::Session& session)
{
    std::vector<lab::StepChart> charts;
    for (const auto& step : session.runner().view().steps)
        if (step.state != lab::StepState::Waiting && !step.charts.empty())
            charts = step.charts;
    if (charts.empty())
        return lab_console_detail::refuse("No step has offered a chart so far.");
    for (const auto& one : charts)
        printChart(session, one);
    m_waitsUntil = session.world().now() + std::chrono::milliseconds{500}; // Allow time for the query responses.
    return {};
}

Result<std::string> LabConsole::wait(lab::Session& session, const std::string& span)
{
    constexpr Duration waitMax = std::chrono::hours{24};
    const auto time = parseGoDuration(span);
    if (!time || *time < Duration::zero() || *time > waitMax)
        return lab_console_detail::refuse("wait needs a duration such as 30s or 5m, of at most 24h.");
    m_waitsUntil = session.world().now() + *time;
    return {};
}

bool LabConsole::isSimulated() const { return m_pilot.run()->world().kind() == "simulated"; }

bool LabConsole::isBusy() const
{
    auto& session = *m_pilot.run();
    const auto& runner = session.runner();
    if (session.world().now() < m_waitsUntil || runner.isFinished())
        return true;
    // In a simulation or a script, nobody can choose the moment for the next line, so wait until the lab is ready for
    // it.
    // Also true while the final checks run.
    const bool awaitsStep = runner.currentStep() < 0 && !session.exercise().isCluster();
    return (isSimulated() || m_lines.isScript()) &&
        (!runner.isReady() || awaitsStep || session.isSolving() || m_pilot.mode() != lab::LabMode::Student);
}

Duration LabConsole::patience() const
{
    const auto now = m_pilot.run()->world().now();
    if (now < m_waitsUntil)
        return m_waitsUntil - now;
    return isSimulated() && !isBusy() ? Duration::zero() : Duration::max();
}

bool LabConsole::attend()
{
    constexpr int linesInARow = 1000; // Keeps endless input from starving the lab.
    // Print the effects of each line before executing the next.
    const bool isInTurns = isSimulated() || m_lines.isScript();
    for (int i = 0; i < (isInTurns ? 1 : linesInARow) && !m_left && !m_pilot.needsNewRun() && !isBusy(); ++i) {
        const auto line = m_lines.next(isSimulated());
        if (!line) {
            // On real sockets, external clients can still act after the input ends.
            m_left = isInTurns && m_lines.isOver();
            break;
        }
        const auto command = trimSpace(*line);
        if (command.empty() || command.starts_with('#'))
            continue;
        if (m_lines.isScript() || (isInTurns && isatty(STDIN_FILENO) == 0))
            terminal::line("> " + command);
        const auto answer = obey(*m_pilot.run(), command);
        if (!answer && m_lines.isScript()) {
            m_outcome = lab_console_detail::refuse(m_lines.place() + ": " + answer.error().message);
            m_left = true;
        } else if (const auto& text = answer ? *answer : answer.error().message; !text.empty()) {
            terminal::lines("", text);
        }
    }
    if (!m_pilot.needsNewRun())
        return !m_left;
    m_waitsUntil = zeroTime;
    return false;
}

} // namespace halab::app
