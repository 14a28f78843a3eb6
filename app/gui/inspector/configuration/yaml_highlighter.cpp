#include "gui/inspector/configuration/yaml_highlighter.h"

#include "gui/kit/theme/theme.h"

#include <QRegularExpression>

namespace halab::app {

YamlHighlighter::YamlHighlighter(QTextDocument* document)
    : QSyntaxHighlighter(document)
{
    connect(&Theme::instance(), &Theme::changed, this, &QSyntaxHighlighter::rehighlight);
}

/// Highlights one line. The block state is the quote character of a string that continues on the next line, or 0.
void YamlHighlighter::highlightBlock(const QString& text)
{
    static const QRegularExpression key(QStringLiteral("\\G[^\\s:#\\[\\]{},'\"][^:#,{}\\[\\]]*(?=:(\\s|$))"));
    static const QRegularExpression number(
        QStringLiteral("^-?[0-9][0-9.]*(ms|[smhdwy]|[KMG]i?B|B)?([0-9]+(ms|[smhdwy]))*$"));
    const auto& syntax = Theme::instance().colors().syntax;
    const auto paint = [&](qsizetype from, qsizetype to, const QColor& color) {
        setFormat(int(from), int(to - from), color);
    };
    QChar quote(ushort(std::max(0, previousBlockState())));
    qsizetype at = 0;
    while (at < text.size()) {
        const QChar c = text[at];
        if (!quote.isNull()) {
            const auto end = text.indexOf(quote, at);
            const auto stringEnd = end < 0 ? text.size() : end + 1;
            paint(at, stringEnd, syntax.string);
            at = stringEnd;
            if (end >= 0 && (quote != u'"' || end == 0 || text[end - 1] != u'\\'))
                quote = QChar();
            continue;
        }
        if (c == u'#' && (at == 0 || text[at - 1].isSpace())) {
            paint(at, text.size(), syntax.comment);
            break;
        }
        if (c == u'"' || c == u'\'') {
            paint(at, at + 1, syntax.string);
            quote = c;
            ++at;
            continue;
        }
        if (c.isSpace()) {
            ++at;
            continue;
        }
        if (const auto found = key.match(text, at); found.hasMatch()) {
            paint(at, found.capturedEnd(), syntax.function);
            paint(found.capturedEnd(), found.capturedEnd() + 1, syntax.sign);
            at = found.capturedEnd() + 1;
            continue;
        }
        if (QStringLiteral("[]{},|>&*-").contains(c) &&
            (c != u'-' || at + 1 == text.size() || text[at + 1].isSpace())) {
            paint(at, at + 1, syntax.sign);
            ++at;
            continue;
        }
        auto end = at + 1; // A plain scalar ends at the line's end, a comment or a flow delimiter.
        while (end < text.size() && !QStringLiteral(",]}").contains(text[end]) &&
            !(text[end] == u'#' && text[end - 1].isSpace()))
            ++end;
        const auto value = text.mid(at, end - at).trimmed();
        paint(at, end,
            number.match(value).hasMatch() || value == u"true" || value == u"false" ? syntax.number : syntax.string);
        at = end;
    }
    setCurrentBlockState(quote.isNull() ? 0 : quote.unicode());
}

} // namespace halab::app
