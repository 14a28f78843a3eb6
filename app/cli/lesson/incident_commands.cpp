// The commands of TerminalLesson that only a lab with incidents has.

#include "base/i18n.h"
#include "base/text.h"
#include "cli/lesson/incident_printing.h"
#include "cli/lesson/terminal_lesson.h"
#include "common/incident_texts.h"
#include "common/line_filter.h"
#include "common/progress/incident_board.h"
#include "common/progress/incident_choice.h"
#include "exercise/incident_report.h"
#include "lab/runner/runner.h"

namespace halab::app {

void TerminalLesson::addIncidentCommands()
{
    const auto add = [this](const char* name, const char* arguments, const char* summary, auto run) {
        m_commands.add({.name = name,
            .arguments = arguments,
            .summary = summary,
            .scope = [](const lab::Exercise& exercise) { return exercise.incident != nullptr; },
            .run = run});
    };
    add("board", "", "Lists the cases, with your results.", [this](const CommandCall&) {
        printIncidentBoard(m_page, loadIncidentBoard(m_options.labFolder, m_progressId));
        return CommandResponse();
    });
    add("take", "[CASE | incident NUMBER]", "Opens the next incident, one of this case, or the one with this number.",
        [this](const CommandCall& call) { return takeIncident(call.text); });
    add("evidence", "WORD …", "Lists the lines with all these words, once the lab asks for the evidence.",
        [this](const CommandCall& call) { return searchEvidence(call.text); });
    add("replay", "", "Shows what happened in the incident, once it is over.",
        [this](const CommandCall& call) -> CommandResponse {
            if (!call.session.runner().isFinished())
                return rejectCommand(closedDuringIncidentText());
            printIncidentReplay(m_page, call.session.exercise());
            return {};
        });
}

CommandResponse TerminalLesson::searchEvidence(const std::string& words)
{
    constexpr std::size_t listedMax = 9;
    const auto report = session().snapshot().guide.incident.value_or(lab::IncidentView()).report;
    m_evidenceMatches.clear();
    if (report->evidencePrompt.empty())
        return rejectCommand(I18n::tr("The lab asks for the evidence after a working repair and the first question."));
    for (const auto& line : *report->evidenceLines)
        if (matchesLineFilter(QString::fromStdString(line), QString::fromStdString(words)))
            m_evidenceMatches.push_back(line);
    const auto count = m_evidenceMatches.size();
    if (count == 0)
        return rejectCommand(I18n::tr("No line has all these words."));
    m_evidenceMatches.resize(std::min(count, listedMax));
    for (std::size_t i = 0; i < m_evidenceMatches.size(); ++i)
        m_page.response(std::to_string(i + 1) + "  " + m_evidenceMatches[i]);
    if (count > listedMax)
        m_page.text(formatText(
            I18n::tr("%1 lines match. Add a word, or `!WORD` to leave lines out."), {std::to_string(count)}));
    m_page.text(I18n::tr("Type the number of the line that shows the cause, or search again."), LessonPage::Tone::Dim);
    return {};
}

CommandResponse TerminalLesson::chooseEvidence(const std::string& number) const
{
    const auto index = QString::fromStdString(number).toULongLong() - 1;
    if (index >= m_evidenceMatches.size())
        return rejectCommand(I18n::tr("Search with `evidence WORD …`, and then type the number of a line."));
    session().answer(lab::Incident::evidenceQuestion, m_evidenceMatches[index]);
    return {};
}

CommandResponse TerminalLesson::takeIncident(const std::string& choice)
{
    auto options = m_options;
    options.resume = {};
    const auto [word, rest] = splitFirstWord(choice);
    const auto parse = [](const auto& text) { return QString::fromStdString(std::string(text)).toUInt(); };
    options.seed = word == "incident" ? parse(rest)
        : choice.empty()              ? 0
                                      : drawIncidentNumber(options.labFolder, m_progressId, parse(choice) - 1);
    if (!choice.empty() && options.seed == 0)
        return rejectCommand(I18n::tr("Type the number of a case that `board` lists, or `take incident NUMBER`."));
    assignIncident(options, m_progressId, session().exercise().seed);
    const auto open = [this, options] {
        m_options = options;
        m_evidenceMatches.clear();
        m_page.gap();
        m_page.heading(incidentTitle(options.seed), {});
        m_controller.open(m_options);
    };
    if (!session().runner().isFinished())
        return confirm(I18n::tr("This leaves the current incident unsolved."), open);
    open();
    return {};
}

} // namespace halab::app
