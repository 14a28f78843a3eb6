#include "gui/inspector/configuration/findings.h"

#include "alertmanager/config/config.h"
#include "base/text.h"
#include "base/yaml.h"
#include "cluster/nodes/kubernetes/manifests.h"
#include "common/closest_word.h"
#include "gui/inspector/configuration/error_explanation.h"
#include "gui/inspector/configuration/known_keys.h"
#include "gui/inspector/configuration/yaml_cursor_context.h"
#include "gui/kit/widgets/text/display_text.h"
#include "prometheus/config/config.h"
#include "prometheus/config/rule_file.h"
#include "prometheus/config/skip_unsupported.h"
#include "prometheus/services.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QStringList>

#include <algorithm>

namespace halab::app {

namespace {

/// Returns true if the file holds targets for file_sd_configs or jobs for scrape_config_files, rather than rules.
bool isTargetsOrJobsFile(const std::string& text, const std::string& path)
{
    const auto root = yaml::load(text, path, yaml::Dialect::GoV3);
    return root &&
        (root->find("scrape_configs") ||
            (root->kind == yaml::Node::Kind::Sequence && !root->items.empty() && root->items.front().find("targets")));
}

Status runServerLoader(const ConfigFileInput& file)
{
    const auto text = file.text.toStdString(), path = file.path.toStdString();
    const auto status = [](const auto& result) { return result ? Status{} : Status{std::unexpected(result.error())}; };
    const bool isYaml = file.path.endsWith(QStringLiteral(".yml")) || file.path.endsWith(QStringLiteral(".yaml"));
    if (file.kind == lab::NodeKind::Alertmanager && file.isMainConfig)
        return status(alertmanager::loadConfig(text, path, alertmanager::releaseFor(file.release.toStdString())));
    if (file.kind != lab::NodeKind::Prometheus)
        return {}; // For example a template; the node reports errors when it reloads.
    prometheus::Options options(prometheus::releaseFor(file.release.toStdString()));
    options.features = {file.features.toStdString()};
    const auto& traits = options.traits();
    if (file.isMainConfig) {
        std::vector<std::string> skipped;
        return options.hasFeature(prometheus::skipUnsupportedFeature)
            ? status(prometheus::readConfigSkippingUnsupported(text, path, skipped, traits))
            : status(prometheus::readConfig(text, path, traits));
    }
    if (!isYaml || isTargetsOrJobsFile(text, path))
        return {};
    return status(prometheus::readRuleFile(text, path, traits, prometheus::semanticsOf(options)));
}

/// Sets the range of `line` that is underlined for `finding`. If the finding's message names a word that occurs in the
/// line, the range is that word. Otherwise it runs from the finding's column to the end of the line.
void locateOffendingText(EditorFinding& finding, const QString& line)
{
    static const QRegularExpression wordPattern(
        QStringLiteral("field (\\S+) (not found|already set)|`([^`]+)`|\"([^\"]+)\""));
    const auto match = wordPattern.match(finding.text);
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
QList<EditorFinding> findingsFromLoadError(const Error& error, const QStringList& lines)
{
    static const QRegularExpression locationPattern(QStringLiteral("^(?:yaml: )?(?:line )?(\\d+)(?::(\\d+))?: (.*)$"));
    QList<EditorFinding> findings;
    const auto add = [&](int line, int column, const QString& text) {
        EditorFinding finding{.line = std::clamp(line - 1, 0, int(lines.size()) - 1),
            .column = std::max(0, column - 1),
            .text = sanitizeLine(text),
            .help = explainLoadError(sanitizeLine(text))};
        const bool isDuplicate = std::ranges::contains(findings, finding.line, &EditorFinding::line);
        locateOffendingText(finding, lines[finding.line]);
        if (!isDuplicate && !text.isEmpty())
            findings << finding;
    };
    const auto file = QString::fromStdString(error.file) + QStringLiteral(": ");
    for (auto message : QString::fromStdString(error.message).split(u'\n', Qt::SkipEmptyParts)) {
        message = message.trimmed();
        if (message.startsWith(file))
            message.remove(0, file.size());
        if (const auto match = locationPattern.match(message); match.hasMatch() && match.captured(1).toInt() > 0)
            add(match.captured(1).toInt(), match.captured(2).toInt(), message);
        else if (!message.endsWith(QStringLiteral("unmarshal errors:")))
            add(error.line > 0 ? error.line : int(lines.size()), error.column, message);
    }
    return findings;
}

/// For an unknown key, suggests the closest known key as the replacement.
void suggestKey(EditorFinding& finding, const ConfigFileInput& file, const QStringList& lines)
{
    if (!finding.text.contains(QStringLiteral("not found in type")))
        return;
    QStringList keys;
    for (const auto& key :
        knownKeys(file.kind, file.isMainConfig, yamlContextAt(lines, finding.line, finding.column).path))
        keys << key.key;
    finding.replacement = closestWord(lines[finding.line].mid(finding.column, finding.length), keys);
}

/// Returns true if `address` is already listed under `alertmanagers`. Used to avoid suggesting a duplicate. For
/// example, if am-1:9093 is listed, a wrong entry am-1:9094 was probably meant for another node.
bool isAlertmanagerTarget(const QStringList& lines, const QString& address)
{
    for (int line = 0; line < lines.size(); ++line)
        if (const auto at = lines[line].section(u'#', 0, 0).indexOf(address);
            at >= 0 && yamlContextAt(lines, line, int(at)).path.contains(QStringLiteral("alertmanagers")))
            return true;
    return false;
}

/// Returns warnings for targets that Prometheus accepts but that cannot work: unknown nodes, and alerts sent to the
/// gossip port.
QList<EditorFinding> addressFindings(const ConfigFileInput& file, const QStringList& lines)
{
    static const QRegularExpression address(QStringLiteral("([A-Za-z][A-Za-z0-9_.-]*):(\\d+)(?=[\\s,'\"\\]]|$)"));
    static const QString gossipPort = QStringLiteral("9094"), apiPort = QStringLiteral("9093");
    QList<EditorFinding> findings;
    if (file.kind != lab::NodeKind::Prometheus || !file.isMainConfig)
        return findings;
    for (int line = 0; line < lines.size(); ++line) {
        const auto found = address.match(lines[line].section(u'#', 0, 0));
        if (!found.hasMatch())
            continue;
        const auto context = yamlContextAt(lines, line, int(found.capturedStart()));
        if (!context.path.contains(QStringLiteral("static_configs")) && context.key != u"targets")
            continue;
        const auto name = found.captured(1), port = found.captured(2);
        EditorFinding finding{.line = line,
            .column = int(found.capturedStart()),
            .length = int(found.capturedLength()),
            .text = {},
            .isError = false};
        const bool isUnderAlertmanagers = context.path.contains(QStringLiteral("alertmanagers"));
        if (!file.nodes.contains(name) && name != u"localhost" && !name.contains(u'.')) {
            const auto suggestion = closestWord(name, file.nodes.keys());
            finding.text = QCoreApplication::translate("Findings", "This lab has no node called %1.").arg(name);
            finding.replacement = suggestion.isEmpty() ? QString() : suggestion + u':' + port;
            findings << finding;
        } else if (isUnderAlertmanagers && port == gossipPort &&
            file.nodes.value(name) == lab::NodeKind::Alertmanager) {
            finding.text =
                QCoreApplication::translate("Findings", "%1 is the gossip port. Alerts sent to it are lost.").arg(port);
            if (const auto apiAddress = name + u':' + apiPort; !isAlertmanagerTarget(lines, apiAddress))
                finding.replacement = apiAddress;
            findings << finding;
        }
    }
    return findings;
}

/// Validates a Kubernetes manifest.
QList<EditorFinding> manifestFindings(const ConfigFileInput& file, const QStringList& lines)
{
    // Strip field paths: the line already shows the location, and a full path is wider than the editor.
    static const QRegularExpression pathPrefix(QStringLiteral(R"((^|field ")(?:[\w\[\]]+\.)+)"));
    QList<EditorFinding> findings;
    lab::kubernetes::ManifestObjects objects;
    for (const auto& error : lab::kubernetes::readManifest(file.text.toStdString(), objects)) {
        EditorFinding finding{.line = std::clamp(error.line - 1, 0, int(lines.size()) - 1),
            .column = std::max(0, error.column - 1),
            .text = sanitizeLine(error.message).replace(pathPrefix, QStringLiteral("\\1")),
            .help = explainLoadError(sanitizeLine(error.message))};
        if (!findings.isEmpty() && findings.back().line == finding.line)
            continue;
        const auto key = QString::fromStdString(error.unknownKey),
                   known = QString::fromStdString(joined(error.allowedKeys));
        if (known.isEmpty()) {
            locateOffendingText(finding, lines[finding.line]);
        } else {
            finding.length = int(key.size());
            finding.replacement = closestWord(key, known.split(QStringLiteral(", ")));
            finding.help = QCoreApplication::translate("Findings",
                "At this place, this model of Kubernetes knows only: %1. Check the spelling and the indentation. "
                "A real cluster may accept more fields.")
                               .arg(known);
        }
        findings << finding;
    }
    return findings;
}

} // namespace

QList<EditorFinding> validateConfigFile(const ConfigFileInput& file)
{
    if (file.text.size() > validatedLengthMax)
        return {};
    const auto lines = file.text.split(u'\n');
    if (file.kind == lab::NodeKind::Kubernetes)
        return manifestFindings(file, lines);
    const auto status = runServerLoader(file);
    auto findings = status ? QList<EditorFinding>{} : findingsFromLoadError(status.error(), lines);
    for (auto& finding : findings)
        suggestKey(finding, file, lines);
    if (!file.nodes.isEmpty())
        for (const auto& warning : addressFindings(file, lines))
            if (!std::ranges::contains(findings, warning.line, &EditorFinding::line))
                findings << warning;
    std::ranges::sort(findings, {}, &EditorFinding::line);
    return findings;
}

} // namespace halab::app
