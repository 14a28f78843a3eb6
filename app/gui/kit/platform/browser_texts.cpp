#include "gui/kit/platform/browser_texts.h"

#include "gui/kit/platform/capabilities.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace halab::app {

QString adaptTextForBrowser(const QString& text)
{
    static const QRegularExpression tempFolders(QStringLiteral(
        R"((?<![\w./-])(?:/tmp/(?:dropped|chosen|written)/\d+|/home/web_user/\S*?/unpacked/\w+)\b(/?))"));
    static const QRegularExpression command(
        QStringLiteral(R"(\bhalab (?:check|drill|explain|export|grade|lint|run|test|watch)\b)"));
    auto out = text;
    for (auto found = tempFolders.match(out); found.hasMatch(); found = tempFolders.match(out))
        out.replace(found.capturedStart(), found.capturedLength(),
            found.capturedLength(1) > 0 ? QString() : QCoreApplication::translate("BrowserWords", "your files"));
    if (out.contains(command))
        out += QStringLiteral("\n\n") +
            QCoreApplication::translate("BrowserWords", "This page has no commands. They come with HA Lab for Linux.");
    return out;
}

QString adaptTextForPlatform(const QString& text)
{
    return hasCapability(Capability::Folders) ? text : adaptTextForBrowser(text);
}

} // namespace halab::app
