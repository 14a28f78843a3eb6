#include "gui/inspector/configuration/rule_expression_source.h"

#include "gui/inspector/configuration/pasted_text.h"

#include <QRegularExpression>

namespace halab::app {

namespace {

const QRegularExpression& exprKeyPattern()
{
    static const QRegularExpression key(QStringLiteral("^(\\s*(?:- +)?)expr:(?:\\s+|$)"));
    return key;
}

qsizetype lineStartOffset(const QStringList& lines, qsizetype line)
{
    qsizetype position = 0;
    for (qsizetype i = 0; i < line; ++i)
        position += lines[i].size() + 1;
    return position;
}

bool isBlankOrIndentedBeyond(const QString& line, qsizetype indent)
{
    return line.trimmed().isEmpty() || countLeadingSpaces(line) > indent;
}

} // namespace

std::optional<RuleExpressionSource> expressionAt(const QStringList& lines, int line, int column)
{
    if (line < 0 || line >= lines.size())
        return std::nullopt;
    qsizetype first = line; // Search upwards for the `expr:` line.
    while (first > 0 && !exprKeyPattern().match(lines[first]).hasMatch() && isBlankOrIndentedBeyond(lines[first], 0))
        --first;
    const auto key = exprKeyPattern().match(lines[first]);
    if (!key.hasMatch())
        return std::nullopt;
    const auto indent = key.capturedLength(1);
    for (qsizetype i = first + 1; i <= line; ++i)
        if (!isBlankOrIndentedBeyond(lines[i], indent))
            return std::nullopt;
    RuleExpressionSource out;
    auto begin = key.capturedEnd();
    const auto head = lines[first].mid(begin);
    const bool isBlock = head.startsWith(u'|') || head.startsWith(u'>');
    if ((first == line && (column < begin || isBlock)) || head.startsWith(u'#'))
        return std::nullopt;
    if (!isBlock && (head.startsWith(u'"') || head.startsWith(u'\'')))
        out.quote = lines[first][begin++];
    auto last = first;
    while (last + 1 < lines.size() && isBlankOrIndentedBeyond(lines[last + 1], indent))
        ++last;
    const auto from = isBlock ? first + 1 : first;
    QStringList sourceLines = lines.mid(from, last - from + 1);
    out.position = lineStartOffset(lines, from) + (isBlock ? 0 : begin);
    if (!isBlock && !sourceLines.isEmpty())
        sourceLines[0] = sourceLines[0].mid(begin);
    out.text = sourceLines.join(u'\n');
    if (const auto end = out.quote.isNull() ? -1 : out.text.lastIndexOf(out.quote); end >= 0)
        out.text.truncate(end);
    return out;
}

} // namespace halab::app
