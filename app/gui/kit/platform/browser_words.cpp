#include "gui/kit/platform/browser_words.h"

#include "gui/kit/platform/abilities.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace halab::app {

QString browserWords(const QString& text)
{
    static const QRegularExpression copies(QStringLiteral(
        R"((?<![\w./-])(?:/tmp/(?:dropped|chosen|written)/\d+|/home/web_user/\S*?/unpacked/\w+)\b(/?))"));
    static const QRegularExpression command(
        QStringLiteral(R"(\bhalab (?:check|drill|explain|export|grade|lint|run|test|watch)\b)"));
    auto out = text;
    for (auto found = copies.match(out); found.hasMatch(); found = copies.match(out))
        out.replace(found.capturedStart(), found.capturedLength(),
            found.capturedLength(1) > 0 ? QString() : QCoreApplication::translate("BrowserWords", "your files"));
    if (out.contains(command))
        out += QStringLiteral("\n\n") +
            QCoreApplication::translate("BrowserWords", "This page has no commands. They come with HA Lab for Linux.");
    return out;
}

QString wordsHere(const QString& text) { return can(Ability::Folders) ? text : browserWords(text); }

} // namespace halab::app
