#include "gui/kit/widgets/text/glossary_links.h"

#include "common/glossary.h"
#include "gui/kit/theme/theme.h"

#include <QRegularExpression>

#include <functional>

namespace halab::app {

namespace {

/// Callback that returns the replacement for `word`, an occurrence of a glossary term. `term` is an index into
/// Glossary::terms().
using TermReplacer = std::function<QString(const QString& word, int term, bool isCode)>;

/// Applies `replacer` to each glossary term in `text`, which must not contain HTML tags.
QString replaceTermsInText(const QString& text, const TermReplacer& replacer)
{
    QString out;
    qsizetype end = 0;
    for (const auto& use : Glossary::instance().findOccurrences(text)) {
        out += text.mid(end, use.offset - end) + replacer(text.mid(use.offset, use.size), use.termIndex, false);
        end = use.offset + use.size;
    }
    return out + text.mid(end);
}

/// Applies `replacer` to the code span `code` if the whole span is one glossary term, ignoring zero-width line break
/// hints. Otherwise returns `code` unchanged.
QString replaceTermInCode(const QString& code, const TermReplacer& replacer)
{
    const auto plain = QString(code).remove(QChar(0x200B)).remove(QChar(QChar::ByteOrderMark));
    const auto uses = Glossary::instance().findOccurrences(plain);
    return uses.size() == 1 && uses.first().size == plain.size() ? replacer(code, uses.first().termIndex, true) : code;
}

/// Applies `replacer` to each glossary term in `html`, except in bold or italic text.
QString replaceTermsInHtml(const QString& html, const TermReplacer& replacer)
{
    static const QRegularExpression tagOrText(QStringLiteral("<(/?)(\\w+)[^>]*>|[^<]+"));
    QString out;
    int emphasisDepth = 0; // number of open <b> and <i> tags
    bool isCode = false;
    for (auto matches = tagOrText.globalMatch(html); matches.hasNext();) {
        const auto found = matches.next();
        const auto text = found.captured(), tag = found.captured(2);
        const bool isOpeningTag = found.capturedLength(1) == 0;
        if (tag == u"b" || tag == u"i")
            emphasisDepth += isOpeningTag ? 1 : -1;
        else if (tag == u"code")
            isCode = isOpeningTag;
        if (!tag.isEmpty() || emphasisDepth > 0)
            out += text;
        else
            out += isCode ? replaceTermInCode(text, replacer) : replaceTermsInText(text, replacer);
    }
    return out;
}

} // namespace

QSet<int> findGlossaryTerms(const QString& html)
{
    QSet<int> out;
    replaceTermsInHtml(html, [&](const QString& word, int term, bool) {
        out << term;
        return word;
    });
    return out;
}

QString linkGlossaryTerms(const QString& html, QSet<int> terms)
{
    const auto& colors = Theme::instance().colors();
    const auto textStyle = QStringLiteral("color:%1; text-decoration:underline; text-decoration-color:%2")
                               .arg(colors.text.name(), colors.muted.name());
    // Colour code instead of underlining it. An underline would hide underscores, so group_wait would read as "group
    // wait".
    const auto codeStyle = QStringLiteral("color:%1; text-decoration:none").arg(colors.accentText.name());
    return replaceTermsInHtml(html, [&](const QString& word, int term, bool isCode) {
        return terms.remove(term) ? QStringLiteral("<a href=\"term:%1\" style=\"%2\">%3</a>")
                                        .arg(QString::number(term), isCode ? codeStyle : textStyle, word)
                                  : word;
    });
}

} // namespace halab::app
