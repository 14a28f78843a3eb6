#include "gui/inspector/expression/expression_highlighter.h"

#include "gui/kit/theme/theme.h"

#include <QTextDocument>

namespace halab::app {

namespace {

QColor syntaxColor(const SyntaxPalette& syntax, ExpressionWord::Kind kind)
{
    using Kind = ExpressionWord::Kind;
    switch (kind) {
    case Kind::Comment:
        return syntax.comment;
    case Kind::String:
        return syntax.string;
    case Kind::Number:
    case Kind::Duration:
        return syntax.number;
    case Kind::Metric:
        return syntax.metric;
    case Kind::Label:
        return syntax.label;
    case Kind::Function:
        return syntax.function;
    case Kind::Aggregation:
        return syntax.aggregation;
    case Kind::Keyword:
        return syntax.keyword;
    case Kind::Operator:
    case Kind::Open:
    case Kind::Close:
    case Kind::Comma:
        return syntax.sign;
    case Kind::Unknown:
        break;
    }
    return syntax.unknown;
}

} // namespace

ExpressionHighlighter::ExpressionHighlighter(QTextDocument* document)
    : QSyntaxHighlighter(document)
{
    connect(&Theme::instance(), &Theme::changed, this, &QSyntaxHighlighter::rehighlight);
}

void ExpressionHighlighter::highlightBlock(const QString& text)
{
    // What a word is depends on what stands before it, also on other lines. Expressions are short: all of it is read.
    if (m_revision != document()->revision()) {
        m_scanned = scanExpression(document()->toPlainText());
        m_revision = document()->revision();
    }
    const auto& syntax = Theme::instance().colors().syntax;
    const auto first = currentBlock().position();
    for (const auto& word : m_scanned.words) {
        const auto from = std::max<qsizetype>(word.start - first, 0);
        const auto to = std::min<qsizetype>(word.end() - first, text.size());
        if (from >= to)
            continue;
        QTextCharFormat format;
        format.setForeground(syntaxColor(syntax, word.kind));
        if (word.kind == ExpressionWord::Kind::Comment)
            format.setFontItalic(true);
        setFormat(int(from), int(to - from), format);
    }
    // An open bracket or string changes the lines below: another state has them coloured again.
    int state = 0;
    for (const auto& word : m_scanned.words)
        if (word.start < first + text.size())
            state = state * 31 + int(word.kind) + (word.end() > first + text.size() ? 100 : 0);
    setCurrentBlockState(state & 0x7fffffff);
}

} // namespace halab::app
