#include "gui/inspector/configuration/file_completions.h"

#include "cluster/nodes/kinds.h"
#include "gui/inspector/configuration/known_keys.h"
#include "gui/inspector/configuration/written_expression.h"
#include "gui/inspector/configuration/yaml_place.h"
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

QList<Completion> wordsOf(Completion::Kind kind, const QStringList& words, const QString& about = {})
{
    QList<Completion> out;
    for (const auto& word : words)
        out << Completion{.kind = kind, .text = word, .signature = {}, .help = about};
    return out;
}

/// Returns the names defined after the `receivers:` line.
QStringList receiversIn(const QStringList& lines)
{
    static const QRegularExpression name(QStringLiteral("^\\s*- name:\\s*['\"]?([^'\"#]+)"));
    QStringList names;
    for (auto i = std::max<qsizetype>(0, lines.indexOf(QStringLiteral("receivers:"))); i < lines.size(); ++i)
        if (const auto found = name.match(lines[i]); found.hasMatch())
            names << found.captured(1).trimmed();
    return names;
}

/// Returns the addresses of the lab's nodes, as HOST:PORT or as URLs.
QList<Completion> addresses(const QMap<QString, lab::NodeKind>& nodes, bool asUrl)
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

QList<Completion> valuesFor(const KnownKey& key, const FileToJudge& file, const QStringList& lines)
{
    using Value = KnownKey::Value;
    using Kind = Completion::Kind;
    switch (key.value) {
    case Value::Duration:
        return wordsOf(Kind::Duration, {"1s", "2s", "5s", "10s", "15s", "30s", "1m", "5m", "1h", "4h"}, key.about);
    case Value::YesNo:
        return wordsOf(Kind::Keyword, {"true", "false"}, key.about);
    case Value::Address:
        return addresses(file.nodes, false);
    case Value::Url:
        return addresses(file.nodes, true);
    case Value::Label:
        return wordsOf(Kind::Label, {"alertname", "instance", "job", "severity"}, key.about);
    case Value::Receiver:
        return wordsOf(Kind::Value, receiversIn(lines), key.about);
    case Value::Action:
        return wordsOf(Kind::Keyword,
            {"replace", "keep", "drop", "labelmap", "labeldrop", "labelkeep", "hashmod", "keepequal", "dropequal",
                "lowercase", "uppercase"});
    default:
        return {};
    }
}

/// Returns PromQL completions, or std::nullopt if the position is not in a rule expression.
std::optional<FileCompletions> expressionCompletions(
    const FileToJudge& file, const QStringList& lines, int line, int column, const SeriesSource& series)
{
    const bool isOfRules = file.kind == lab::NodeKind::Prometheus && !file.isMain;
    const auto written = isOfRules ? expressionAt(lines, line, column) : std::nullopt;
    if (!written)
        return std::nullopt;
    qsizetype at = column - written->position;
    for (int i = 0; i < line; ++i)
        at += lines[i].size() + 1;
    using Place = CompletionContext::Place;
    const auto context = completionContext(written->text, at);
    const bool isWordDue = context.place == Place::LabelName || context.place == Place::LabelValue ||
        context.place == Place::Duration || context.place == Place::AtTime;
    FileCompletions found{
        .line = line, .start = column - int(context.typed.size()), .typed = context.typed, .offers = {}};
    if (context.place != Place::Nothing)
        found.offers = completionsFor(context, series ? series(context) : KnownNames(),
            *prometheus::releaseFor(file.like.toStdString()).semantics);
    found.expression = FileCompletions::Expression{.text = written->text,
        .position = written->position,
        .quote = written->quote,
        .context = context,
        .isWordDue = isWordDue};
    return found;
}

} // namespace

FileCompletions fileCompletions(const FileToJudge& file, int line, int column, const SeriesSource& series)
{
    const auto lines = file.text.split(u'\n');
    if (auto found = expressionCompletions(file, lines, line, column, series))
        return *found;
    const auto place = yamlPlace(lines, line, column);
    FileCompletions found{.line = line, .start = place.start, .typed = place.typed, .offers = {}};
    QList<Completion> all;
    if (!place.key.isEmpty()) {
        all = valuesFor(knownKey(file.kind, file.isMain, place.path + QStringList{place.key}), file, lines);
    } else if (const auto around = knownKey(file.kind, file.isMain, place.path);
               place.isItem && around.isList && around.block.isEmpty()) {
        all = valuesFor(around, file, lines);
    } else {
        for (const auto& key : knownKeys(file.kind, file.isMain, place.path))
            all << Completion{.kind = Completion::Kind::Function,
                .text = key.key + QStringLiteral(": "),
                .signature = {},
                .help = key.about,
                .type = valueName(key.value)};
    }
    QList<std::pair<int, Completion>> ranked;
    for (const auto& one : all)
        if (const int rank = matchRank(one.text, place.typed); rank >= 0 && one.text != place.typed)
            ranked << std::pair(rank, one);
    std::stable_sort(ranked.begin(), ranked.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
    for (const auto& one : ranked)
        found.offers << one.second;
    return found;
}

QString meaningOfKey(const FileToJudge& file, int line, int column)
{
    const auto lines = file.text.split(u'\n');
    const auto text = lines.value(line);
    const auto isInWord = [&](int at) { return at < text.size() && !QStringLiteral(" ,[]{}'\"").contains(text[at]); };
    while (isInWord(column))
        ++column;
    const auto place = yamlPlace(lines, line, column);
    auto path = place.path;
    if (place.typed.endsWith(u':'))
        path << place.typed.chopped(1);
    else if (!place.key.isEmpty())
        path << place.key;
    else if (!place.isItem)
        return {};
    const auto key = knownKey(file.kind, file.isMain, path);
    return key.key.isEmpty() ? QString() : QStringLiteral("%1 (%2)\n%3").arg(key.key, valueName(key.value), key.about);
}

} // namespace halab::app
