#include "gui/inspector/configuration/file_completions.h"

#include "cluster/nodes/kinds.h"
#include "gui/inspector/configuration/known_keys.h"
#include "gui/inspector/configuration/rule_expression_source.h"
#include "gui/inspector/configuration/yaml_cursor_context.h"
#include "prometheus/traits.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace halab::app {

namespace {

/// Provides tr() with the translation context of this file.
struct CompletionText {
    Q_DECLARE_TR_FUNCTIONS(FileCompletions)
};

QList<Completion> wordCompletions(Completion::Kind kind, const QStringList& words, const QString& help = {})
{
    QList<Completion> out;
    for (const auto& word : words)
        out << Completion{.kind = kind, .text = word, .signature = {}, .help = help};
    return out;
}

/// Returns the receiver names to offer as completions: the value of every `- name:` line after `receivers:`. Searches
/// the whole file if it has no `receivers:` line.
QStringList receiverNamesIn(const QStringList& lines)
{
    static const QRegularExpression name(QStringLiteral("^\\s*- name:\\s*['\"]?([^'\"#]+)"));
    QStringList names;
    for (auto i = std::max<qsizetype>(0, lines.indexOf(QStringLiteral("receivers:"))); i < lines.size(); ++i)
        if (const auto found = name.match(lines[i]); found.hasMatch())
            names << found.captured(1).trimmed();
    return names;
}

/// Returns the addresses of the lab's nodes, as HOST:PORT or as URLs.
QList<Completion> nodeAddressCompletions(const QMap<QString, lab::NodeKind>& nodes, bool asUrl)
{
    QList<Completion> out;
    for (const auto& [name, kind] : nodes.asKeyValueRange()) {
        const auto& info = lab::kindOf(kind);
        const auto address = QStringLiteral("%1:%2").arg(name).arg(info.webPort);
        out << Completion{.kind = Completion::Kind::Value,
            .text = asUrl ? QStringLiteral("http://%1/").arg(address) : address,
            .signature = {},
            .help = CompletionText::tr("The address of %1.").arg(name)};
    }
    return out;
}

QList<Completion> valueCompletions(const KnownKey& key, const ConfigFileInput& file, const QStringList& lines)
{
    using Value = KnownKey::ValueType;
    using Kind = Completion::Kind;
    switch (key.type) {
    case Value::Duration:
        return wordCompletions(
            Kind::Duration, {"1s", "2s", "5s", "10s", "15s", "30s", "1m", "5m", "1h", "4h"}, key.description);
    case Value::Boolean:
        return wordCompletions(Kind::Keyword, {"true", "false"}, key.description);
    case Value::Address:
        return nodeAddressCompletions(file.nodes, false);
    case Value::Url:
        return nodeAddressCompletions(file.nodes, true);
    case Value::Label:
        return wordCompletions(Kind::Label, {"alertname", "instance", "job", "severity"}, key.description);
    case Value::Receiver:
        return wordCompletions(Kind::Value, receiverNamesIn(lines), key.description);
    case Value::Action:
        return wordCompletions(Kind::Keyword,
            {"replace", "keep", "drop", "labelmap", "labeldrop", "labelkeep", "hashmod", "keepequal", "dropequal",
                "lowercase", "uppercase"});
    default:
        return {};
    }
}

/// Returns PromQL completions, or std::nullopt if the position is not in a rule expression.
std::optional<FileCompletions> expressionCompletions(
    const ConfigFileInput& file, const QStringList& lines, int line, int column, const SeriesSource& series)
{
    const bool isRuleFile = file.kind == lab::NodeKind::Prometheus && !file.isMainConfig;
    const auto expression = isRuleFile ? expressionAt(lines, line, column) : std::nullopt;
    if (!expression)
        return std::nullopt;
    qsizetype at = column - expression->position;
    for (int i = 0; i < line; ++i)
        at += lines[i].size() + 1;
    using Place = CompletionContext::Place;
    const auto context = completionContext(expression->text, at);
    const bool expectsToken = context.place == Place::LabelName || context.place == Place::LabelValue ||
        context.place == Place::Duration || context.place == Place::AtTime;
    FileCompletions found{
        .line = line, .start = column - int(context.typed.size()), .prefix = context.typed, .candidates = {}};
    if (context.place != Place::Nothing)
        found.candidates = completionsFor(context, series ? series(context) : KnownNames(),
            *prometheus::releaseFor(file.release.toStdString()).semantics);
    found.expression = FileCompletions::Expression{.text = expression->text,
        .position = expression->position,
        .quote = expression->quote,
        .context = context,
        .expectsToken = expectsToken};
    return found;
}

} // namespace

FileCompletions fileCompletions(const ConfigFileInput& file, int line, int column, const SeriesSource& series)
{
    const auto lines = file.text.split(u'\n');
    if (auto found = expressionCompletions(file, lines, line, column, series))
        return *found;
    const auto yamlContext = yamlContextAt(lines, line, column);
    FileCompletions found{.line = line, .start = yamlContext.start, .prefix = yamlContext.prefix, .candidates = {}};
    QList<Completion> candidates;
    if (!yamlContext.key.isEmpty()) {
        candidates = valueCompletions(
            knownKey(file.kind, file.isMainConfig, yamlContext.path + QStringList{yamlContext.key}), file, lines);
    } else if (const auto parentKey = knownKey(file.kind, file.isMainConfig, yamlContext.path);
               yamlContext.isListItem && parentKey.isList && parentKey.childBlock.isEmpty()) {
        candidates = valueCompletions(parentKey, file, lines);
    } else {
        for (const auto& key : knownKeys(file.kind, file.isMainConfig, yamlContext.path))
            candidates << Completion{.kind = Completion::Kind::Function,
                .text = key.key + QStringLiteral(": "),
                .signature = {},
                .help = key.description,
                .type = valueTypeName(key.type)};
    }
    QList<std::pair<int, Completion>> ranked;
    for (const auto& candidate : candidates)
        if (const int rank = matchRank(candidate.text, yamlContext.prefix);
            rank >= 0 && candidate.text != yamlContext.prefix)
            ranked << std::pair(rank, candidate);
    std::ranges::stable_sort(ranked, [](const auto& a, const auto& b) { return a.first < b.first; });
    for (const auto& candidate : ranked)
        found.candidates << candidate.second;
    return found;
}

QString keyHelpAt(const ConfigFileInput& file, int line, int column)
{
    const auto lines = file.text.split(u'\n');
    const auto text = lines.value(line);
    const auto isInWord = [&](int at) { return at < text.size() && !QStringLiteral(" ,[]{}'\"").contains(text[at]); };
    while (isInWord(column))
        ++column;
    const auto yamlContext = yamlContextAt(lines, line, column);
    auto path = yamlContext.path;
    if (yamlContext.prefix.endsWith(u':'))
        path << yamlContext.prefix.chopped(1);
    else if (!yamlContext.key.isEmpty())
        path << yamlContext.key;
    else if (!yamlContext.isListItem)
        return {};
    const auto key = knownKey(file.kind, file.isMainConfig, path);
    return key.key.isEmpty() ? QString()
                             : QStringLiteral("%1 (%2)\n%3").arg(key.key, valueTypeName(key.type), key.description);
}

} // namespace halab::app
