#include "common/inline_markdown.h"

#include <QRegularExpression>

namespace halab::app {

namespace {

QString joinSpanTexts(const QList<InlineSpan>& spans)
{
    QString out;
    for (const auto& span : spans)
        out += span.text;
    return out;
}

QList<InlineSpan> splitNestedSpans(const QString& markdown, int depthLeft)
{
    using enum InlineSpan::Kind;
    static const QRegularExpression marked(
        QStringLiteral(R"(`(?<code>[^`]+)`|\\(?<escaped>\*))"
                       R"(|\*\*(?=\S)(?<bold>(?:`[^`]+`|[^`])+?)(?<=\S)\*\*(?!\*))"
                       R"(|(?<![\w.*])\*(?=[^\s*])(?<italic>(?:`[^`]+`|[^`])+?)(?<=[^\s*\\])\*(?!\*))"));
    QList<InlineSpan> out;
    qsizetype end = 0;
    const auto addPlain = [&](const QString& text) { out.append({.kind = Plain, .source = text, .text = text}); };
    for (auto matches = marked.globalMatch(markdown); depthLeft > 0 && matches.hasNext();) {
        const auto match = matches.next();
        addPlain(markdown.mid(end, match.capturedStart() - end));
        end = match.capturedEnd();
        const QString code = match.captured(u"code"), inner = match.captured(u"bold") + match.captured(u"italic");
        if (!code.isEmpty())
            out.append({.kind = Code, .source = match.captured(), .text = code});
        else if (!inner.isEmpty())
            out.append({.kind = Emphasis,
                .source = match.captured(),
                .text = joinSpanTexts(splitNestedSpans(inner, depthLeft - 1))});
        else
            out.append({.kind = Plain, .source = match.captured(), .text = match.captured(u"escaped")});
    }
    addPlain(markdown.mid(end));
    return out;
}

} // namespace

QList<InlineSpan> splitInlineMarkdown(const QString& markdown)
{
    constexpr int depthMax = 3; // code in italics in bold
    return splitNestedSpans(markdown, depthMax);
}

QString stripInlineMarkdown(const QString& markdown) { return joinSpanTexts(splitInlineMarkdown(markdown)); }

} // namespace halab::app
