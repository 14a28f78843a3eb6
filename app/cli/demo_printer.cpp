#include "cli/demo_printer.h"

#include "base/i18n.h"
#include "base/text.h"
#include "base/text_wrap.h"
#include "cli/lab_play.h"
#include "cli/text_chart.h"
#include "common/command_line.h"
#include "common/demo/demo_player.h"
#include "common/demo/scene_card.h"
#include "common/lab_time.h"
#include "common/node_state/timeline_part.h"
#include "common/plain_text.h"
#include "common/terminal.h"
#include "lab/runner/runner.h"
#include "redact/messages.h"
#include "redact/secret_set.h"

#include <algorithm>
#include <map>
#include <utility>

namespace halab::app {

namespace {

constexpr int demoGutterWidth = 7;
constexpr const char *plainColour = "", *boldColour = "\033[1m", *dimColour = "\033[2m";

} // namespace

std::string DemoFormatter::colourize(const QString& text, const char* colour) const
{
    return m_hasColour && *colour != '\0' ? colour + text.toStdString() + "\033[0m" : text.toStdString();
}

void DemoFormatter::addText(const QString& text, const char* colour, std::vector<std::string>& out)
{
    if (text.trimmed().isEmpty())
        return;
    for (const auto& line : wrapText(text.simplified().toStdString(), m_columns - demoGutterWidth)) {
        const auto gutter = std::exchange(m_gutter, {});
        out.push_back(colourize(gutter.leftJustified(demoGutterWidth), gutter.isEmpty() ? plainColour : dimColour) +
            colourize(QString::fromStdString(line), colour));
    }
}

/// Returns the cards by the columns of the picture. Alertmanagers share one column.
DemoFormatter::Columns DemoFormatter::arrangeCards(const PlayedScene& played)
{
    std::map<std::size_t, QList<NodeText>> byColumn;
    for (const auto& node : played.snapshot->nodes) {
        const bool isSilentReceiver =
            sceneCardOf(node, played.state).count == 0 && played.scene.kind == lab::Scene::Kind::Opening;
        if (node.kind != lab::NodeKind::Kubernetes && !isSilentReceiver)
            byColumn[pictureColumnOf(*played.snapshot, node)] << describeNode(node, played.state);
    }
    Columns out;
    for (auto& [column, cells] : byColumn)
        out << std::move(cells);
    return out;
}

/// Adds the columns of the picture that have changed, in the direction in which alerts flow, and then the links.
void DemoFormatter::addCluster(const PlayedScene& played, std::vector<std::string>& out)
{
    const auto columns = arrangeCards(played);
    const auto before = std::exchange(m_previousCluster, columns);
    const auto bar = std::string(demoGutterWidth, ' ') + colourize(QStringLiteral("│"), dimColour);
    const qsizetype widthMax = m_columns - demoGutterWidth - 1, cellWidth = widthMax / 2;
    for (const auto& column : columns) {
        if (before.contains(column))
            continue;
        qsizetype used = widthMax;
        for (const auto& cell : column) {
            const auto name = u' ' + cell.name.left(cellWidth) + u' ';
            const auto text =
                QString::fromStdString('[' + elideText(cell.text.toStdString(), int(widthMax - name.size() - 2)) + ']');
            const auto cellColumns = name.size() + displayWidth(text.toStdString());
            const qsizetype start = used <= cellWidth ? cellWidth : widthMax;
            if (start + cellColumns > widthMax) {
                out.push_back(bar);
                used = 0;
            } else {
                out.back() += std::string(std::size_t(start - used), ' ');
                used = start;
            }
            out.back() += name.toStdString() + colourize(text, ansiColourOf(cell.colorName));
            used += cellColumns;
        }
    }
    const auto linksBefore = std::exchange(m_previousLinks, describeLinks(*played.snapshot, played.state));
    for (const auto& text : std::as_const(m_previousLinks))
        if (!linksBefore.contains(text))
            out.push_back(bar + ' ' +
                colourize(QString::fromStdString(elideText(text.toStdString(), int(widthMax - 1))),
                    ansiColourOf(QStringLiteral("gossip"))));
}

void DemoFormatter::addChart(const PlayedScene& played, std::vector<std::string>& out)
{
    if (std::exchange(m_previousChart, played.scene.chart) == played.scene.chart)
        return;
    if (played.scene.kind != lab::Scene::Kind::Chart) // otherwise the caption is the title
        addText(labTextAsLine(played.scene.chart.title), dimColour, out);
    const auto& [query, status, body] = played.chart;
    const auto response = status == 0 ? fail(ErrorKind::NotFound, body.toStdString()) : json::parse(body.toStdString());
    for (const auto& line :
        splitAt(renderChartResponse(played.scene.chart, response, query.start, query.end, m_columns - demoGutterWidth),
            '\n'))
        addText(sanitizeLine(line), plainColour, out);
}

void DemoFormatter::addTimeline(const PlayedScene& played, std::vector<std::string>& out)
{
    for (const auto& row : played.timeline.rows)
        if (const auto text = describeTimelineRow(row, played.snapshot->now); !text.empty())
            addText(sanitizeLine("│ " + text), plainColour, out);
}

void DemoFormatter::addFile(const lab::Scene& scene, std::vector<std::string>& out) const
{
    using enum lab::SceneLine::Kind;
    const auto bar = std::string(demoGutterWidth, ' ') + colourize(QStringLiteral("│ "), dimColour);
    const int width = m_columns - demoGutterWidth - 2;
    for (const auto& line : scene.lines) {
        const auto indent = std::min(line.text.find_first_not_of(' '), std::size_t(width / 2));
        const auto margin = lineSignOf(line) + QString(qsizetype(indent), u' ');
        const auto* colour = line.kind == Added || line.kind == Removed
            ? ansiColourOf(QLatin1String(line.kind == Added ? "ok" : "alert"))
            : line.kind == Marked ? boldColour
                                  : dimColour;
        for (const auto& part :
            wrapText(sanitizeLine(line.text + line.comment).trimmed().toStdString(), width - int(margin.size())))
            out.push_back(bar + colourize(margin + QString::fromStdString(part), colour));
    }
}

/// Adds what the scene shows above its caption. Of the pictures, a terminal gets the first and the results of steps.
void DemoFormatter::addSubject(const PlayedScene& played, std::vector<std::string>& out)
{
    using enum lab::SceneSubject;
    const auto& scene = played.scene;
    if (scene.subject != Chart)
        m_previousChart = {};
    switch (scene.subject) {
    case Chart:
        return addChart(played, out);
    case Story:
        return addTimeline(played, out);
    case File:
        return addFile(scene, out);
    case Trials:
        for (const auto& [title, finding] : listEntriesOf(played))
            addText(
                labTextAsLine(finding.empty() ? "│ ✓ " + title : "│ ✕ " + title + ": " + finding), plainColour, out);
        break;
    case Lessons:
        if (!std::ranges::all_of(
                scene.lessons, [this](const auto& lesson) { return m_takeaways.contains(labTextAsLine(lesson)); }))
            for (const auto& lesson : scene.lessons)
                addText(QStringLiteral("• ") + labTextAsLine(lesson), plainColour, out);
        break;
    case Title:
        break;
    default:
        if (scene.kind == lab::Scene::Kind::Opening ||
            (scene.kind == lab::Scene::Kind::Takeaway && scene.question.id.empty()))
            addCluster(played, out);
    }
}

std::vector<std::string> DemoFormatter::format(const PlayedScene& played, int columns)
{
    m_columns = std::min(columns, columnsMax);
    using enum lab::Scene::Kind;
    const auto& scene = played.scene;
    std::vector<std::string> out;
    m_gutter = labTime(played.snapshot->now, played.snapshot->startedAt).section(u'.', 0, 0);
    const bool repeatsEarlierText = scene.kind == Opening || scene.kind == Summary || scene.kind == Announcement ||
        (scene.kind != Question && !scene.question.id.empty());
    addText(labTextAsLine(scene.headline), boldColour, out);
    if (const auto lead = labTextAsLine(scene.lead);
        !repeatsEarlierText && !lead.isEmpty() && std::exchange(m_previousLead, lead) != lead)
        addText(lead, dimColour, out);
    QStringList answers;
    for (const auto& choice : scene.question.choices)
        if (choice.isCorrect)
            answers << labTextAsLine(choice.text);
    if (!answers.isEmpty())
        addText(QStringLiteral("✓ ") + answers.join(QStringLiteral("; ")), ansiColourOf(QStringLiteral("ok")), out);
    if (scene.kind != Answer || !scene.lead.empty()) // otherwise its caption is the question
        addText(labTextAsLine(scene.caption),
            scene.kind == Takeaway || scene.kind == Summary ? boldColour : plainColour, out);
    addText(labTextAsLine(scene.details), plainColour, out);
    addSubject(played, out);
    if (scene.kind == Takeaway)
        m_takeaways << labTextAsLine(scene.caption);
    return out;
}

namespace {

/// Plays the demo of the lab in `options` and prints it. Returns the exit code.
int printDemo(const lab::SessionOptions& options, bool skipsIdleTime)
{
    const bool hasColour = terminal::supportsColour();
    DemoFormatter formatter(hasColour);
    redact::SecretSet secrets;
    DemoPlayer player({.onScene = [&](const PlayedScene& played) {
        for (const auto& line : formatter.format(played, terminal::columns().value_or(DemoFormatter::columnsMax)))
            terminal::colouredPage(redact::redactMessage(line, secrets) + '\n');
    }});
    if (const auto status = player.open(options); !status)
        return reportCommandError("halab run", status.error().toString());
    if (skipsIdleTime)
        player.skipIdleTime();
    const auto& exercise = player.session().exercise();
    secrets = redact::findSecretsInFiles(exercise.material);
    const auto heading = options.runtime == "simulated"
        ? I18n::tr("“%1” plays itself, in simulated time.")
        : I18n::tr("“%1” plays itself, on real sockets of this machine.");
    terminal::line(formatText(heading, {exercise.shown(exercise.title)}));
    while (!wasInterrupted() && !terminal::hasOutputFailed() && player.advance()) { }
    const auto& runner = player.session().runner();
    if (runner.isFinished() && runner.allPassed()) {
        for (const auto& warning : player.findMissedScenes())
            terminal::error("halab run", warning);
        return exitPass;
    }
    if (!terminal::hasOutputFailed())
        terminal::error("halab run",
            wasInterrupted()               ? "interrupted"
                : player.failure().empty() ? "a check has not passed"
                                           : player.failure());
    return runner.hasFailed() || runner.isFinished() ? exitFail : exitUnknown;
}

void printTalkCard(const lab::Scene& card)
{
    const int columns = std::min(terminal::columns().value_or(DemoFormatter::columnsMax), DemoFormatter::columnsMax);
    const auto print = [columns](const std::string& prefix, const std::string& text) {
        if (text.empty())
            return;
        for (const auto& line : wrapText(labTextAsLine(text).toStdString(), columns - int(prefix.size())))
            terminal::line(prefix + line);
    };
    terminal::line("");
    print("== ", card.headline.empty() ? card.caption : card.headline);
    print("   ", card.lead);
    if (!card.headline.empty())
        print("   ", card.caption);
    for (const auto& line : card.lessons)
        print("   ", line);
    print("   ", card.details);
}

} // namespace

int printTalk(const Talk& talk, lab::SessionOptions options, bool skipsIdleTime)
{
    for (const auto& part : talk.parts) {
        for (const auto& card : part.cards)
            printTalkCard(card);
        if (part.labFolder.empty())
            continue;
        options.labFolder = part.labFolder;
        options.timing = part.timing;
        if (const int code = printDemo(options, skipsIdleTime); code != exitPass)
            return code;
    }
    return exitPass;
}

} // namespace halab::app
