#include "gui/inspector/configuration/findings.h"

#include "alertmanager/config/config.h"
#include "base/text.h"
#include "base/yaml.h"
#include "cluster/nodes/kubernetes/manifests.h"
#include "gui/inspector/configuration/known_keys.h"
#include "gui/inspector/configuration/likely_word.h"
#include "gui/inspector/configuration/plain_sentence.h"
#include "gui/inspector/configuration/yaml_place.h"
#include "gui/kit/widgets/shown_text.h"
#include "prometheus/config/config.h"
#include "prometheus/config/passing_over.h"
#include "prometheus/config/rule_file.h"
#include "prometheus/services.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QStringList>

#include <algorithm>

namespace halab::app {

namespace {

/// Returns true if the file holds targets for file_sd_configs or jobs for scrape_config_files, rather than rules.
bool hasNoRules(const std::string& text, const std::string& path)
{
    const auto root = yaml::load(text, path, yaml::Dialect::GoV3);
    return root &&
        (root->find("scrape_configs") ||
            (root->kind == yaml::Node::Kind::Sequence && !root->items.empty() && root->items.front().find("targets")));
}

Status read(const FileToJudge& file)
{
    const auto text = file.text.toStdString(), path = file.path.toStdString();
    const auto status = [](const auto& result) { return result ? Status{} : Status{tl::unexpected(result.error())}; };
    const bool isYaml = file.path.endsWith(QStringLiteral(".yml")) || file.path.endsWith(QStringLiteral(".yaml"));
    if (file.kind == lab::NodeKind::Alertmanager && file.isMain)
        return status(alertmanager::loadConfig(text, path, alertmanager::releaseFor(file.like.toStdString())));
    if (file.kind != lab::NodeKind::Prometheus)
        return {}; // For example a template; the node reports errors when it reloads.
    prometheus::Options options(prometheus::releaseFor(file.like.toStdString()));
    options.features = {file.features.toStdString()};
    const auto& traits = options.traits();
    if (file.isMain) {
        std::vector<std::string> places;
        return options.hasFeature(prometheus::passOverFeature)
            ? status(prometheus::readConfigPassingOver(text, path, places, traits))
            : status(prometheus::readConfig(text, path, traits));
    }
    if (!isYaml || hasNoRules(text, path))
        return {};
    return status(prometheus::readRuleFile(text, path, traits, prometheus::semanticsOf(options)));
}

/// Sets the finding's range to the word that its message names, or else to the rest of the line from its column.
void findWord(Finding& finding, const QString& line)
{
    static const QRegularExpression named(
        QStringLiteral("field (\\S+) (not found|already set)|`([^`]+)`|\"([^\"]+)\""));
    const auto match = named.match(finding.text);
    for (const int group : {1, 3, 4}) {
        const auto word = match.captured(group);
        const auto at = word.isEmpty() ? -1 : line.indexOf(word);
        if (at < 0)
            continue;
        finding.column = int(at);
        finding.length = int(word.size());
        return;
    }
    while (finding.column < line.size() && (line[finding.column].isSpace() || line[finding.column] == u'-'))
        ++finding.column;
    finding.length = int(line.size()) - finding.column;
}

/// Splits a loader error into findings. Each line of the message may have its own location: "  line 5: …", "FILE: 7:3:
/// …".
QList<Finding> findingsOfError(const Error& error, const QStringList& lines)
{
    static const QRegularExpression placed(QStringLiteral("^(?:yaml: )?(?:line )?(\\d+)(?::(\\d+))?: (.*)$"));
    QList<Finding> findings;
    const auto add = [&](int line, int column, const QString& text) {
        Finding finding{.line = std::clamp(line - 1, 0, int(lines.size()) - 1),
            .column = std::max(0, column - 1),
            .text = shownLine(text),
            .help = plainSentence(shownLine(text))};
        const bool isTold =
            std::any_of(findings.begin(), findings.end(), [&](const Finding& one) { return one.line == finding.line; });
        findWord(finding, lines[finding.line]);
        if (!isTold && !text.isEmpty())
            findings << finding;
    };
    const auto file = QString::fromStdString(error.file) + QStringLiteral(": ");
    for (auto said : QString::fromStdString(error.message).split(u'\n', Qt::SkipEmptyParts)) {
        said = said.trimmed();
        if (said.startsWith(file))
            said.remove(0, file.size());
        if (const auto match = placed.match(said); match.hasMatch() && match.captured(1).toInt() > 0)
            add(match.captured(1).toInt(), match.captured(2).toInt(), said);
        else if (!said.endsWith(QStringLiteral("unmarshal errors:")))
            add(error.line > 0 ? error.line : int(lines.size()), error.column, said);
    }
    return findings;
}

/// For an unknown key, suggests the closest known key as the replacement.
void findKey(Finding& finding, const FileToJudge& file, const QStringList& lines)
{
    if (!finding.text.contains(QStringLiteral("not found in type")))
        return;
    QStringList keys;
    for (const auto& key : knownKeys(file.kind, file.isMain, yamlPlace(lines, finding.line, finding.column).path))
        keys << key.key;
    finding.fix = likelyWord(lines[finding.line].mid(finding.column, finding.length), keys);
}

/// Returns true if `address` is already listed under `alertmanagers`. A second entry with that host and another port
/// then probably means another node.
bool isToldAlready(const QStringList& lines, const QString& address)
{
    for (int line = 0; line < lines.size(); ++line)
        if (const auto at = lines[line].section(u'#', 0, 0).indexOf(address);
            at >= 0 && yamlPlace(lines, line, int(at)).path.contains(QStringLiteral("alertmanagers")))
            return true;
    return false;
}

/// Returns warnings for targets that Prometheus accepts but that cannot work: unknown nodes, and alerts sent to the
/// gossip port.
QList<Finding> addressFindings(const FileToJudge& file, const QStringList& lines)
{
    static const QRegularExpression address(QStringLiteral("([A-Za-z][A-Za-z0-9_.-]*):(\\d+)(?=[\\s,'\"\\]]|$)"));
    static const QString gossipPort = QStringLiteral("9094"), apiPort = QStringLiteral("9093");
    QList<Finding> findings;
    if (file.kind != lab::NodeKind::Prometheus || !file.isMain)
        return findings;
    for (int line = 0; line < lines.size(); ++line) {
        const auto found = address.match(lines[line].section(u'#', 0, 0));
        if (!found.hasMatch())
            continue;
        const auto place = yamlPlace(lines, line, int(found.capturedStart()));
        if (!place.path.contains(QStringLiteral("static_configs")) && place.key != u"targets")
            continue;
        const auto name = found.captured(1), port = found.captured(2);
        Finding finding{.line = line,
            .column = int(found.capturedStart()),
            .length = int(found.capturedLength()),
            .text = {},
            .isError = false};
        const bool isOfAlerts = place.path.contains(QStringLiteral("alertmanagers"));
        if (!file.nodes.contains(name) && name != u"localhost" && !name.contains(u'.')) {
            const auto meant = likelyWord(name, file.nodes.keys());
            finding.text = QCoreApplication::translate("Findings", "This lab has no node called %1.").arg(name);
            finding.fix = meant.isEmpty() ? QString() : meant + u':' + port;
            findings << finding;
        } else if (isOfAlerts && port == gossipPort && file.nodes.value(name) == lab::NodeKind::Alertmanager) {
            finding.text =
                QCoreApplication::translate("Findings", "%1 is the gossip port. Alerts sent to it are lost.").arg(port);
            if (const auto right = name + u':' + apiPort; !isToldAlready(lines, right))
                finding.fix = right;
            findings << finding;
        }
    }
    return findings;
}

/// Validates a Kubernetes manifest.
QList<Finding> manifestFindings(const FileToJudge& file, const QStringList& lines)
{
    // Strip field paths: the line already shows the location, and a full path is wider than the editor.
    static const QRegularExpression above(QStringLiteral(R"((^|field ")(?:[\w\[\]]+\.)+)"));
    QList<Finding> findings;
    lab::kubernetes::Objects objects;
    for (const auto& mistake : lab::kubernetes::readManifest(file.text.toStdString(), objects)) {
        Finding finding{.line = std::clamp(mistake.line - 1, 0, int(lines.size()) - 1),
            .column = std::max(0, mistake.column - 1),
            .text = shownLine(mistake.text).replace(above, QStringLiteral("\\1")),
            .help = plainSentence(shownLine(mistake.text))};
        if (!findings.isEmpty() && findings.back().line == finding.line)
            continue;
        const auto key = QString::fromStdString(mistake.key), known = QString::fromStdString(joined(mistake.known));
        if (known.isEmpty()) {
            findWord(finding, lines[finding.line]);
        } else {
            finding.length = int(key.size());
            finding.fix = likelyWord(key, known.split(QStringLiteral(", ")));
            finding.help = QCoreApplication::translate("Findings",
                "At this place, this model of Kubernetes knows only: %1. Check the spelling and the indentation.")
                               .arg(known);
        }
        findings << finding;
    }
    return findings;
}

} // namespace

QList<Finding> findingsOf(const FileToJudge& file)
{
    if (file.text.size() > judgedMax)
        return {};
    const auto lines = file.text.split(u'\n');
    if (file.kind == lab::NodeKind::Kubernetes)
        return manifestFindings(file, lines);
    const auto status = read(file);
    auto findings = status ? QList<Finding>{} : findingsOfError(status.error(), lines);
    for (auto& finding : findings)
        findKey(finding, file, lines);
    if (!file.nodes.isEmpty())
        for (const auto& one : addressFindings(file, lines))
            if (std::none_of(
                    findings.begin(), findings.end(), [&](const Finding& other) { return other.line == one.line; }))
                findings << one;
    std::sort(findings.begin(), findings.end(), [](const Finding& a, const Finding& b) { return a.line < b.line; });
    return findings;
}

} // namespace halab::app
