#include "gui/kit/widgets/text/display_text.h"

#include <QApplication>
#include <QClipboard>
#include <QEvent>
#include <QLabel>
#include <QRegularExpression>

#include <array>

namespace halab::app {

namespace {

/// Switches labels from Qt::AutoText to plain text when they are polished. That happens before a label is first shown,
/// and before a tooltip (also a label) receives its text.
class PlainTextLabelFilter : public QObject {
public:
    using QObject::QObject;

    bool eventFilter(QObject* watched, QEvent* event) override
    {
        if (event->type() == QEvent::Polish)
            if (auto* label = qobject_cast<QLabel*>(watched); label && label->textFormat() == Qt::AutoText)
                label->setTextFormat(Qt::PlainText);
        return false;
    }
};

} // namespace

/// Invisible characters that allow and prevent a line break. U+FEFF is used instead of the newer U+2060, which few
/// fonts have. A fallback font would make the line taller.
constexpr QChar zeroWidthSpace(0x200B), zeroWidthNoBreak(0xFEFF);

QString sanitizeLabel(const QString& text) { return sanitizeLine(text).replace(u'&', QStringLiteral("&&")); }

/// Inserts invisible hints that let `text` wrap after a comma, /, = or _. Also keeps a flag's leading hyphens attached
/// to its name, because hyphens at the end of a line are easy to miss when typing the flag.
QString addBreakHints(QString text)
{
    static const QRegularExpression flag(QStringLiteral("((?<![\\w-])--?)(?=\\w)"));
    text.replace(flag, QStringLiteral("\\1") + zeroWidthNoBreak);
    for (const QChar c : {QChar(u','), QChar(u'/'), QChar(u'='), QChar(u'_')})
        text.replace(c, QString(c) + zeroWidthSpace);
    return text;
}

QString replaceMatches(
    const QString& text, const QRegularExpression& pattern, const std::function<QString(QString)>& transform)
{
    QString out;
    qsizetype end = 0;
    for (auto matches = pattern.globalMatch(text); matches.hasNext();) {
        const auto match = matches.next();
        out += text.mid(end, match.capturedStart() - end) + transform(match.captured());
        end = match.capturedEnd();
    }
    return out + text.mid(end);
}

namespace {

/// Inserts a no-break character after each punctuation mark at which Qt would wrap.
QString preventLineBreaks(QString word)
{
    static const QRegularExpression punctuation(QStringLiteral("([-/?!|}])(?=.)"));
    return word.replace(punctuation, QStringLiteral("\\1") + zeroWidthNoBreak);
}

/// Inserts break hints into a word longer than `charsMax`. Each recursion `level` allows less desirable break
/// positions.
QString breakWordToFit(const QString& word, int charsMax, std::size_t level = 0)
{
    static const std::array breakPatterns{QRegularExpression(QStringLiteral("(?<=[,=({])")),
        QRegularExpression(QStringLiteral("(?<=\\w[/:])(?!/)")), QRegularExpression(QStringLiteral("(?<=\\w[_.-])")),
        QRegularExpression(QStringLiteral("(?<=[a-z])(?=[A-Z])"))};
    if (word.size() <= charsMax || level == breakPatterns.size())
        return preventLineBreaks(word);
    QStringList pieces;
    for (const auto& piece : word.split(breakPatterns[level], Qt::SkipEmptyParts))
        pieces << breakWordToFit(piece, charsMax, level + 1);
    return pieces.join(zeroWidthSpace);
}

} // namespace

QString addCodeBreakHints(const QString& code, int charsMax)
{
    static const QRegularExpression word(QStringLiteral("\\S+"));
    return replaceMatches(code, word, [charsMax](const QString& token) { return breakWordToFit(token, charsMax); });
}

QString keepUnitsWithNumbers(QString text)
{
    static const QRegularExpression gap(
        QStringLiteral("(?<=\\d) (?=(?:ns|µs|ms|s|min|h|B|kB|MB|%|seconds?|minutes?|hours?)(?![\\w-]))"),
        QRegularExpression::UseUnicodePropertiesOption);
    return text.replace(gap, QString(QChar(QChar::Nbsp)));
}

QString keepFlagsAndUnitsIntact(const QString& text)
{
    static const QRegularExpression flag(QStringLiteral("(?<![\\w-])--\\w[\\w.-]*"));
    static const QRegularExpression hyphen(QStringLiteral("-(?=\\w)"));
    return keepUnitsWithNumbers(replaceMatches(
        text, flag, [](QString name) { return name.replace(hyphen, QStringLiteral("-") + zeroWidthNoBreak); }));
}

void installPlainTextDefault()
{
    static QObject* filter = nullptr;
    if (filter)
        return;
    filter = new PlainTextLabelFilter(qApp);
    qApp->installEventFilter(filter);
    // Strip our zero-width break hints and no-break spaces from text copied out of a label. They would corrupt a pasted
    // command.
    QObject::connect(QGuiApplication::clipboard(), &QClipboard::changed, filter, [](QClipboard::Mode mode) {
        auto text = QGuiApplication::clipboard()->text(mode);
        const auto* label = qobject_cast<const QLabel*>(QApplication::focusWidget());
        static const QRegularExpression breakHints(QStringLiteral("[\\x{200B}\\x{FEFF}\\x{A0}]"));
        if (label && label->hasSelectedText() && text.contains(breakHints))
            QGuiApplication::clipboard()->setText(
                text.remove(zeroWidthSpace).remove(zeroWidthNoBreak).replace(QChar(QChar::Nbsp), u' '), mode);
    });
}

} // namespace halab::app
