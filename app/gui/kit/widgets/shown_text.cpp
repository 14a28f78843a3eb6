#include "gui/kit/widgets/shown_text.h"

#include "base/visible.h"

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
class PlainLabels : public QObject {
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

/// U+FEFF is used instead of the newer U+2060, which few fonts have. A fallback font would make the line taller.
constexpr QChar breakHere(0x200B), noBreakHere(0xFEFF);

QString shownText(std::string_view text) { return QString::fromStdString(visibleText(text)); }
QString shownText(const QString& text) { return shownText(std::string_view(text.toStdString())); }
QString shownLine(std::string_view text) { return QString::fromStdString(visibleLine(text)); }
QString shownLine(const QString& text) { return shownLine(std::string_view(text.toStdString())); }
QString shownName(const QString& text) { return shownLine(text).replace(u'&', QStringLiteral("&&")); }

/// Keeps a flag's leading hyphens attached to its name. Left at the end of a line, they are easy to miss when typing.
QString breakable(QString text)
{
    static const QRegularExpression flag(QStringLiteral("((?<![\\w-])--?)(?=\\w)"));
    text.replace(flag, QStringLiteral("\\1") + noBreakHere);
    for (const QChar c : {QChar(u','), QChar(u'/'), QChar(u'='), QChar(u'_')})
        text.replace(c, QString(c) + breakHere);
    return text;
}

QString withEachMatch(
    const QString& text, const QRegularExpression& pattern, const std::function<QString(QString)>& change)
{
    QString out;
    qsizetype end = 0;
    for (auto matches = pattern.globalMatch(text); matches.hasNext();) {
        const auto match = matches.next();
        out += text.mid(end, match.capturedStart() - end) + change(match.captured());
        end = match.capturedEnd();
    }
    return out + text.mid(end);
}

namespace {

/// Inserts a no-break character after each punctuation mark at which Qt would wrap.
QString inOnePiece(QString word)
{
    static const QRegularExpression sign(QStringLiteral("([-/?!|}])(?=.)"));
    return word.replace(sign, QStringLiteral("\\1") + noBreakHere);
}

/// Inserts break hints into a word longer than `charsMax`. Each recursion `level` allows less desirable break
/// positions.
QString inPiecesThatFit(const QString& word, int lettersMax, std::size_t level = 0)
{
    static const std::array places{QRegularExpression(QStringLiteral("(?<=[,=({])")),
        QRegularExpression(QStringLiteral("(?<=\\w[/:])(?!/)")), QRegularExpression(QStringLiteral("(?<=\\w[_.-])"))};
    if (word.size() <= lettersMax || level == places.size())
        return inOnePiece(word);
    QStringList pieces;
    for (const auto& piece : word.split(places[level], Qt::SkipEmptyParts))
        pieces << inPiecesThatFit(piece, lettersMax, level + 1);
    return pieces.join(breakHere);
}

} // namespace

QString withWholeNames(const QString& code, int lettersMax)
{
    static const QRegularExpression word(QStringLiteral("\\S+"));
    return withEachMatch(code, word, [lettersMax](const QString& one) { return inPiecesThatFit(one, lettersMax); });
}

QString withUnits(QString text)
{
    static const QRegularExpression gap(
        QStringLiteral("(?<=\\d) (?=(?:ns|µs|ms|s|min|h|B|kB|MB|%|seconds?|minutes?|hours?)(?![\\w-]))"),
        QRegularExpression::UseUnicodePropertiesOption);
    return text.replace(gap, QString(QChar(QChar::Nbsp)));
}

QString unbroken(const QString& text)
{
    static const QRegularExpression flag(QStringLiteral("(?<![\\w-])--\\w[\\w.-]*"));
    static const QRegularExpression hyphen(QStringLiteral("-(?=\\w)"));
    return withUnits(withEachMatch(
        text, flag, [](QString name) { return name.replace(hyphen, QStringLiteral("-") + noBreakHere); }));
}

void takeTextsAsTheyAre()
{
    static QObject* filter = nullptr;
    if (filter)
        return;
    filter = new PlainLabels(qApp);
    qApp->installEventFilter(filter);
    // Strip our zero-width break hints and no-break spaces from text copied out of a label. They would corrupt a pasted
    // command.
    QObject::connect(QGuiApplication::clipboard(), &QClipboard::changed, filter, [](QClipboard::Mode mode) {
        auto text = QGuiApplication::clipboard()->text(mode);
        const auto* label = qobject_cast<const QLabel*>(QApplication::focusWidget());
        static const QRegularExpression ours(QStringLiteral("[\\x{200B}\\x{FEFF}\\x{A0}]"));
        if (label && label->hasSelectedText() && text.contains(ours))
            QGuiApplication::clipboard()->setText(
                text.remove(breakHere).remove(noBreakHere).replace(QChar(QChar::Nbsp), u' '), mode);
    });
}

} // namespace halab::app
