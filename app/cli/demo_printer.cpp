#include "cli/demo_printer.h"

#include "base/i18n.h"
#include "base/text.h"
#include "cli/lab_play.h"
#include "cli/text_chart.h"
#include "cluster/picture/columns.h"
#include "common/demo/demo_player.h"
#include "common/demo/scene_card.h"
#include "common/lab_time.h"
#include "common/node_state/state_texts.h"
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

const char* ansiColourOf(const QString& colorName)
{
    static const std::map<QString, const char*> colours{{QStringLiteral("alert"), "\033[0;31m"},
        {QStringLiteral("ok"), "\033[0;32m"}, {QStringLiteral("pending"), "\033[0;33m"},
        {QStringLiteral("notification"), "\033[0;35m"}, {QStringLiteral("gossip"), "\033[0;36m"}};
    const auto found = colours.find(colorName);
    return found == colours.end() ? plainColour : found->second;
}

QStringList wrapWords(const QString& text, qsizetype width)
{
    QStringList lines;
    for (auto word : text.split(u' ', Qt::SkipEmptyParts)) {
        if (!lines.isEmpty() && lines.last().size() + 1 + word.size() <= width) {
            lines.last() += u' ' + word;
            continue;
        }
        for (; !word.isEmpty(); word.remove(0, width))
            lines << word.left(width);
    }
    return lines;
}

QString cardText(const SceneCard& card, const NodeCardState* state)
{
    if (card.count < 0)
        return card.topics.isEmpty() ? card.state.text : card.topics.last() + QStringLiteral(", ") + card.state.text;
    const auto count = QString::number(card.count) + u' ' + card.state.text;
    QStringList parts{count};
    for (const auto& label : card.notifications)
        parts << label.text;
    if (card.count == 1 && state && !state->phone->recentNotifications.empty())
        parts << StateText::notificationSender(state->phone->recentNotifications.front());
    return parts.join(QStringLiteral(", "));
}

/// Returns what happens on the links: cuts, and what gossip has just carried.
QStringList linkTexts(const PlayedScene& played)
{
    QStringList out;
    const auto add = [&](const std::string& from, const char* arrow, const std::string& to, const QString& text) {
        out << sanitizeLine(from + arrow + to) + QStringLiteral(": ") + text;
    };
    for (const auto& link : played.snapshot->links)
        if (link.cut)
            add(std::min(link.from, link.to), " ─✕─ ", std::max(link.from, link.to),
                sanitizeLine(I18n::tr("cut", "a link")));
    for (const auto& note : played.state.linkNotes)
        if (note.layer == lab::LinkLayer::Gossip)
            add(note.from, " ─gossip→ ", note.to, note.texts.first());
    out.removeDuplicates();
    return out;
}

} // namespace

std::string DemoFormatter::colourize(const QString& text, const char* colour) const
{
    return m_hasColour && *colour != '\0' ? colour + text.toStdString() + "\033[0m" : text.toStdString();
}

void DemoFormatter::addText(const QString& text, const char* colour, std::vector<std::string>& out)
{
    for (const auto& line : wrapWords(text, columnsMax - demoGutterWidth)) {
        const auto gutter = std::exchange(m_gutter, {});
        out.push_back(colourize(gutter.leftJustified(demoGutterWidth), gutter.isEmpty() ? plainColour : dimColour) +
            colourize(line, colour));
    }
}

/// Returns the cards by the columns of the picture. Alertmanagers share one column.
DemoFormatter::Columns DemoFormatter::arrangeCards(const PlayedScene& played)
{
    std::map<std::size_t, QList<Cell>> byColumn;
    for (const auto& node : played.snapshot->nodes) {
        const auto card = sceneCardOf(node, played.state);
        const auto kind = lab::actsAsScrapeTarget(*played.snapshot, node) ? lab::NodeKind::Target : node.kind;
        const bool isSilentReceiver = card.count == 0 && played.scene.kind == lab::Scene::Kind::Opening;
        if (kind != lab::NodeKind::Kubernetes && !isSilentReceiver)
            byColumn[lab::columnOf(kind)] << Cell{
                sanitizeLine(node.name), cardText(card, played.state.findCard(node.name)), card.state.colorName};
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
    constexpr qsizetype widthMax = columnsMax - demoGutterWidth - 1, cellWidth = widthMax / 2;
    for (const auto& column : columns) {
        if (before.contains(column))
            continue;
        qsizetype used = widthMax;
        for (const auto& cell : column) {
            const auto name = u' ' + cell.name.left(cellWidth) + u' ';
            const auto text = u'[' + cell.text.left(widthMax - name.size() - 2) + u']';
            const qsizetype start = used <= cellWidth ? cellWidth : widthMax;
            if (start + name.size() + text.size() > widthMax) {
                out.push_back(bar);
                used = 0;
            } else {
                out.back() += std::string(std::size_t(start - used), ' ');
                used = start;
            }
            out.back() += name.toStdString() + colourize(text, ansiColourOf(cell.colorName));
            used += name.size() + text.size();
        }
    }
    const auto linksBefore = std::exchange(m_previousLinks, linkTexts(played));
    for (const auto& text : std::as_const(m_previousLinks))
        if (!linksBefore.contains(text))
            out.push_back(bar + ' ' + colourize(text.left(widthMax - 1), ansiColourOf(QStringLiteral("gossip"))));
}

void DemoFormatter::addChart(const PlayedScene& played, std::vector<std::string>& out)
{
    if (std::exchange(m_previousChart, played.scene.chart) == played.scene.chart)
        return;
    if (played.scene.kind != lab::Scene::Kind::Chart) // otherwise the caption is the title
        addText(labTextAsLine(played.scene.chart.title), dimColour, out);
    const auto& [query, status, body] = played.chart;
    const auto response = status == 0 ? fail(ErrorKind::NotFound, body.toStdString()) : json::parse(body.toStdString());
    for (const auto& line : splitAt(renderChartResponse(played.scene.chart, response, query.start, query.end), '\n'))
        addText(sanitizeLine(line), plainColour, out);
}

std::vector<std::string> DemoFormatter::format(const PlayedScene& played)
{
    using enum lab::Scene::Kind;
    const auto& scene = played.scene;
    std::vector<std::string> out;
    m_gutter = labTime(played.snapshot->now, played.snapshot->startedAt).section(u'.', 0, 0);
    const bool repeatsEarlierText =
        scene.kind == Opening || scene.kind == Summary || (scene.kind == Takeaway && !scene.question.id.empty());
    if (const auto lead = labTextAsLine(scene.lead);
        !repeatsEarlierText && !lead.isEmpty() && std::exchange(m_previousLead, lead) != lead)
        addText(lead, dimColour, out);
    QStringList answers;
    for (const auto& choice : scene.question.choices)
        if (choice.isCorrect)
            answers << labTextAsLine(choice.text);
    if (!answers.isEmpty())
        addText(QStringLiteral("✓ ") + answers.join(QStringLiteral("; ")), ansiColourOf(QStringLiteral("ok")), out);
    if (scene.kind != Answer) // its caption is the question
        addText(labTextAsLine(scene.caption),
            scene.kind == Takeaway || scene.kind == Summary ? boldColour : plainColour, out);
    addText(labTextAsLine(scene.details), plainColour, out);
    if (scene.subject == lab::SceneSubject::Chart)
        addChart(played, out);
    else if (scene.kind == Opening || (scene.kind == Takeaway && scene.question.id.empty()))
        addCluster(played, out);
    return out;
}

int printDemo(const lab::SessionOptions& options)
{
    const bool hasColour = terminal::supportsColour();
    DemoFormatter formatter(hasColour);
    redact::SecretSet secrets;
    DemoPlayer player({.onScene = [&](const PlayedScene& played) {
        for (const auto& line : formatter.format(played))
            terminal::colouredPage(redact::redactMessage(line, secrets) + '\n');
    }});
    if (const auto status = player.open(options); !status) {
        terminal::error("halab run", status.error().toString());
        return exitUnknown;
    }
    const auto& exercise = player.session().exercise();
    secrets = redact::findSecretsInFiles(exercise.material);
    const auto heading = options.runtime == "simulated"
        ? I18n::tr("“%1” plays itself, in simulated time.")
        : I18n::tr("“%1” plays itself, on real sockets of this machine.");
    terminal::line(formatText(heading, {exercise.shown(exercise.title)}));
    while (!wasInterrupted() && !terminal::hasOutputFailed() && player.advance()) { }
    const auto& runner = player.session().runner();
    if (runner.isFinished() && runner.allPassed())
        return exitPass;
    if (!terminal::hasOutputFailed())
        terminal::error("halab run",
            wasInterrupted()               ? "interrupted"
                : player.failure().empty() ? "a check has not passed"
                                           : player.failure());
    return runner.hasFailed() || runner.isFinished() ? exitFail : exitUnknown;
}

} // namespace halab::app
