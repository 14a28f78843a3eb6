#include "gui/inspector/expression/completions.h"

#include "gui/inspector/expression/function_help.h"
#include "model/labels.h"
#include "promql/functions.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace completions_detail {

using Place = CompletionContext::Place;
using Kind = Completion::Kind;

void addWords(QList<Completion>& out, const QList<WordHelp>& words, Kind kind)
{
    for (const auto& word : words)
        out.append({kind, word.word, word.signature, word.help});
}

const QList<Completion>& functions()
{
    static const QList<Completion> all = [] {
        QList<Completion> out;
        for (const auto& function : promql::allFunctions()) {
            const auto name = QString::fromStdString(function.name);
            out.append({Kind::Function, name, functionSignature(function), functionHelp(name)});
        }
        return out;
    }();
    return all;
}

void addOperands(QList<Completion>& out, const CompletionContext& context, const KnownNames& node,
    const promql::Semantics& semantics)
{
    if (context.afterMatching)
        addWords(out, groupModifierWords(), Kind::Keyword);
    if (context.afterOperator)
        addWords(out, matchingWords(), Kind::Keyword);
    addWords(out, aggregationWords(), Kind::Aggregation);
    for (const auto& function : functions()) {
        const auto* known = promql::findFunction(function.text.toStdString());
        if (known->isKnown(semantics) && (!known->needsSwitch(semantics) || semantics.hasExperimentalFunctions))
            out.append(function);
    }
    for (const auto& metric : node.metrics)
        out.append({Kind::Metric, metric, {}, node.metricHelp.value(metric)});
}

/// "5" offers 5s, 5m and so on.
void addDurations(QList<Completion>& out, const QString& typed)
{
    QString number;
    for (const auto c : typed) {
        if (!c.isDigit())
            break;
        number += c;
    }
    if (number.isEmpty() || number.size() > 6)
        return addWords(out, durationWords(), Kind::Duration);
    static const QList<std::pair<QString, QString>> units{{"s", QCoreApplication::translate("FunctionHelp", "seconds")},
        {"m", QCoreApplication::translate("FunctionHelp", "minutes")}, {"h", QCoreApplication::translate("FunctionHelp", "hours")},
        {"d", QCoreApplication::translate("FunctionHelp", "days")}, {"w", QCoreApplication::translate("FunctionHelp", "weeks")},
        {"y", QCoreApplication::translate("FunctionHelp", "years")}, {"ms", QCoreApplication::translate("FunctionHelp", "milliseconds")}};
    for (const auto& [unit, name] : units)
        out.append({Kind::Duration, number + unit, {}, number + u' ' + name});
}

QList<Completion> candidates(
    const CompletionContext& context, const KnownNames& known, const promql::Semantics& semantics)
{
    QList<Completion> out;
    switch (context.place) {
    case Place::Nothing:
        break;
    case Place::Operand:
        addOperands(out, context, known, semantics);
        break;
    case Place::AfterOperand:
        if (context.aggregated)
            addWords(out, groupingWords(), Kind::Keyword);
        addWords(out, operatorWords(), Kind::Keyword);
        break;
    case Place::AfterAggregation:
        addWords(out, groupingWords(), Kind::Keyword);
        break;
    case Place::LabelName:
        for (const auto& label : known.labels)
            if (!context.used.contains(label))
                out.append({Kind::Label, label, {}, {}});
        break;
    case Place::LabelValue:
        for (const auto& value : known.values)
            out.append({Kind::Value, value, {}, {}});
        break;
    case Place::Duration:
        addDurations(out, context.typed);
        break;
    case Place::AtTime:
        addWords(out, timeWords(), Kind::Keyword);
        break;
    }
    return out;
}

/// Whether a name can stand without quotes.
bool isPlain(const QString& name, bool mayHaveColons)
{
    const auto bytes = name.toStdString();
    return mayHaveColons ? model::isValidMetricName(bytes) : model::isValidLabelName(bytes);
}

} // namespace completions_detail

QString escapePromQlString(QString text)
{
    return text.replace(u'\\', QStringLiteral("\\\\"))
        .replace(u'"', QStringLiteral("\\\""))
        .replace(u'\n', QStringLiteral("\\n"));
}

int matchRank(const QString& candidate, const QString& typed)
{
    if (typed.isEmpty() || candidate.startsWith(typed))
        return 0;
    if (candidate.startsWith(typed, Qt::CaseInsensitive))
        return 1;
    const auto inside = candidate.indexOf(typed, 0, Qt::CaseInsensitive);
    if (inside > 0)
        if (candidate[inside - 1] == u'_' || candidate[inside - 1] == u':')
            return 2;
    if (typed.size() < 3) // of two letters too much would fit
        return -1;
    if (inside > 0)
        return 3;
    qsizetype at = 0;
    for (const auto c : typed) {
        at = candidate.indexOf(c, at, Qt::CaseInsensitive);
        if (at < 0)
            return -1;
        ++at;
    }
    return 4;
}

QList<Completion> completionsFor(
    const CompletionContext& context, const KnownNames& known, const promql::Semantics& semantics)
{
    std::vector<std::pair<int, Completion>> ranked;
    for (auto& candidate : completions_detail::candidates(context, known, semantics))
        if (const int rank = matchRank(candidate.text, context.typed); rank >= 0)
            ranked.emplace_back(candidate.text == context.typed ? -1 : rank, std::move(candidate));
    // A stable sort: what the node and the language give is in a good order already.
    std::stable_sort(ranked.begin(), ranked.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
    if (ranked.size() == 1 && ranked.front().second.text == context.typed)
        return {};
    QList<Completion> out;
    for (std::size_t i = 0; i < std::min<std::size_t>(ranked.size(), completionsMax); ++i)
        out.append(std::move(ranked[i].second));
    return out;
}

CompletionEdit editFor(const QString& text, const CompletionContext& context, const Completion& chosen)
{
    using Kind = Completion::Kind;
    CompletionEdit edit{.start = context.start, .end = context.end, .text = chosen.text, .cursor = 0, .goesOn = false};
    const auto rest = QStringView(text).mid(context.end);
    const auto next = rest.trimmed().isEmpty() ? QChar() : rest.trimmed().front();
    qsizetype back = 0;
    switch (chosen.kind) {
    case Kind::Function:
    case Kind::Aggregation:
        if (next != u'(' && next != u'{') {
            edit.text += QStringLiteral("()");
            back = chosen.signature.endsWith(u"()") ? 0 : 1;
        }
        break;
    case Kind::Keyword:
        if (context.place == CompletionContext::Place::AtTime)
            break;
        if (chosen.signature.endsWith(u"(labels)") && next != u'(') {
            edit.text += QStringLiteral(" ()");
            back = 1;
            edit.goesOn = true;
        } else if (rest.isEmpty() || !rest.front().isSpace()) {
            edit.text += u' ';
            edit.goesOn = chosen.text == u"offset";
        }
        break;
    case Kind::Label:
        if (!context.quoted && !completions_detail::isPlain(chosen.text, false))
            edit.text = u'"' + escapePromQlString(chosen.text) + u'"';
        if (context.inMatchers && next != u'=' && next != u'!') {
            edit.text += QStringLiteral("=\"\"");
            back = 1;
            edit.goesOn = true;
        }
        break;
    case Kind::Value:
        edit.text = escapePromQlString(chosen.text);
        if (!context.quoted)
            edit.text = u'"' + edit.text + u'"';
        else if (rest.isEmpty() || !QStringView(u"\"'`").contains(rest.front()))
            edit.text += u'"';
        else
            back = -1; // over the quote that stands there
        break;
    case Kind::Metric:
        if (!completions_detail::isPlain(chosen.text, true))
            edit.text = QStringLiteral("{\"%1\"}").arg(escapePromQlString(chosen.text));
        break;
    case Kind::Duration:
        break;
    }
    edit.cursor = edit.start + edit.text.size() - back;
    return edit;
}

} // namespace halab::app
