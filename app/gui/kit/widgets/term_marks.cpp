#include "gui/kit/widgets/term_marks.h"

#include "common/glossary.h"
#include "gui/kit/theme/theme.h"

#include <QRegularExpression>

#include <functional>

namespace halab::app {

namespace {

/// Returns the replacement for `word`, an occurrence of the glossary term with index `term`.
using Change = std::function<QString(const QString& word, int term, bool isCode)>;

/// `text` must not contain tags.
QString changeWords(const QString& text, const Change& change)
{
    QString out;
    qsizetype end = 0;
    for (const auto& use : Glossary::instance().usesIn(text)) {
        out += text.mid(end, use.at - end) + change(text.mid(use.at, use.size), use.term, false);
        end = use.at + use.size;
    }
    return out + text.mid(end);
}

/// Replaces a code span that consists of exactly one term, ignoring any line break hints in it.
QString changeCode(const QString& code, const Change& change)
{
    const auto plain = QString(code).remove(QChar(0x200B)).remove(QChar(QChar::ByteOrderMark));
    const auto uses = Glossary::instance().usesIn(plain);
    return uses.size() == 1 && uses.first().size == plain.size() ? change(code, uses.first().term, true) : code;
}

/// Applies `replacer` to each term outside bold and italic text.
QString changeTerms(const QString& html, const Change& change)
{
    static const QRegularExpression piece(QStringLiteral("<(/?)(\\w+)[^>]*>|[^<]+"));
    QString out;
    int names = 0; // number of open <b> and <i> tags
    bool isCode = false;
    for (auto pieces = piece.globalMatch(html); pieces.hasNext();) {
        const auto found = pieces.next();
        const auto text = found.captured(), tag = found.captured(2);
        const bool isBegin = found.capturedLength(1) == 0;
        if (tag == u"b" || tag == u"i")
            names += isBegin ? 1 : -1;
        else if (tag == u"code")
            isCode = isBegin;
        if (!tag.isEmpty() || names > 0)
            out += text;
        else
            out += isCode ? changeCode(text, change) : changeWords(text, change);
    }
    return out;
}

} // namespace

QSet<int> termsIn(const QString& html)
{
    QSet<int> out;
    changeTerms(html, [&](const QString& word, int term, bool) {
        out << term;
        return word;
    });
    return out;
}

QString withTerms(const QString& html, QSet<int> terms)
{
    const auto& colors = Theme::instance().colors();
    const auto line = QStringLiteral("color:%1; text-decoration:underline; text-decoration-color:%2")
                          .arg(colors.text.name(), colors.muted.name());
    // Colour code instead of underlining it. An underline would hide underscores, so group_wait would read as "group
    // wait".
    const auto color = QStringLiteral("color:%1; text-decoration:none").arg(colors.accentText.name());
    return changeTerms(html, [&](const QString& word, int term, bool isCode) {
        return terms.remove(term) ? QStringLiteral("<a href=\"term:%1\" style=\"%2\">%3</a>")
                                        .arg(QString::number(term), isCode ? color : line, word)
                                  : word;
    });
}

} // namespace halab::app
