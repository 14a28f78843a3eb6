#include "gui/inspector/configuration/written_expression.h"

#include <QRegularExpression>

namespace halab::app {

namespace {

const QRegularExpression& expressionKey()
{
    static const QRegularExpression key(QStringLiteral("^(\\s*(?:- +)?)expr:(?:\\s+|$)"));
    return key;
}

qsizetype startOfLine(const QStringList& lines, qsizetype line)
{
    qsizetype position = 0;
    for (qsizetype i = 0; i < line; ++i)
        position += lines[i].size() + 1;
    return position;
}

qsizetype indentOfLine(const QString& line)
{
    qsizetype blanks = 0;
    while (blanks < line.size() && line[blanks] == u' ')
        ++blanks;
    return blanks;
}

bool isDeeper(const QString& line, qsizetype indent) { return line.trimmed().isEmpty() || indentOfLine(line) > indent; }

} // namespace

std::optional<WrittenExpression> expressionAt(const QStringList& lines, int line, int column)
{
    if (line < 0 || line >= lines.size())
        return std::nullopt;
    qsizetype first = line; // Search upwards for the `expr:` line.
    while (first > 0 && !expressionKey().match(lines[first]).hasMatch() && isDeeper(lines[first], 0))
        --first;
    const auto key = expressionKey().match(lines[first]);
    if (!key.hasMatch())
        return std::nullopt;
    const auto indent = key.capturedLength(1);
    for (qsizetype i = first + 1; i <= line; ++i)
        if (!isDeeper(lines[i], indent))
            return std::nullopt;
    WrittenExpression out;
    auto begin = key.capturedEnd();
    const auto head = lines[first].mid(begin);
    const bool isBlock = head.startsWith(u'|') || head.startsWith(u'>');
    if ((first == line && (column < begin || isBlock)) || head.startsWith(u'#'))
        return std::nullopt;
    if (!isBlock && (head.startsWith(u'"') || head.startsWith(u'\'')))
        out.quote = lines[first][begin++];
    auto last = first;
    while (last + 1 < lines.size() && isDeeper(lines[last + 1], indent))
        ++last;
    const auto from = isBlock ? first + 1 : first;
    QStringList written = lines.mid(from, last - from + 1);
    out.position = startOfLine(lines, from) + (isBlock ? 0 : begin);
    if (!isBlock && !written.isEmpty())
        written[0] = written[0].mid(begin);
    out.text = written.join(u'\n');
    if (const auto end = out.quote.isNull() ? -1 : out.text.lastIndexOf(out.quote); end >= 0)
        out.text.truncate(end);
    return out;
}

} // namespace halab::app
