#include "gui/kit/platform/browser_keys.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::app {

namespace {

struct ShortcutMapping {
    /// A keyboard shortcut of the desktop app, and its replacement in the browser. `browser` is empty if there is no
    /// replacement.
    std::string_view desktop, browser;
};

/// Maps the desktop shortcuts that conflict with browser shortcuts to their replacements. Browsers never pass the first
/// five shortcuts to a web page. The remaining shortcuts do reach the page, but users expect the browser to handle
/// them.
constexpr std::array<ShortcutMapping, 11> shortcutMappings{{
    {.desktop = "Ctrl+N", .browser = "Ctrl+Alt+C"},
    {.desktop = "Ctrl+T", .browser = "F2"},
    {.desktop = "Ctrl+Shift+N", .browser = "Ctrl+Alt+N"},
    {.desktop = "Ctrl+Shift+W", .browser = "Ctrl+Alt+W"},
    {.desktop = "Ctrl+Q", .browser = ""},
    {.desktop = "Ctrl+L", .browser = "Ctrl+Alt+P"},
    {.desktop = "Ctrl+R", .browser = "Ctrl+Alt+B"},
    {.desktop = "Ctrl++", .browser = ""},
    {.desktop = "Ctrl+=", .browser = ""},
    {.desktop = "Ctrl+-", .browser = ""},
    {.desktop = "Ctrl+0", .browser = ""},
}};

QString shortcutText(std::string_view keys) { return QString::fromLatin1(keys.data(), qsizetype(keys.size())); }

/// Converts the text of a desktop keyboard shortcut, such as the German "Strg+Umschalt+N", to the shortcut that HA Lab
/// uses in a browser. The result is in the same language.
QString replaceMatchedShortcut(const QRegularExpressionMatch& match)
{
    const auto shift = match.captured(2).isEmpty() ? QString() : QStringLiteral("Shift+");
    const auto desktopKeys = QStringLiteral("Ctrl+") + shift + match.captured(3);
    const auto* found = std::ranges::find(
        shortcutMappings, desktopKeys, [](const ShortcutMapping& mapping) { return shortcutText(mapping.desktop); });
    if (found == shortcutMappings.end() || found->browser.empty())
        return match.captured();
    return shortcutText(found->browser).replace(QStringLiteral("Ctrl"), match.captured(1));
}

} // namespace

QKeySequence mapKeysForBrowser(const QKeySequence& desktopKeys)
{
    const auto* found = std::ranges::find(shortcutMappings, desktopKeys,
        [](const ShortcutMapping& mapping) { return QKeySequence(shortcutText(mapping.desktop)); });
    return found == shortcutMappings.end() ? desktopKeys : QKeySequence(shortcutText(found->browser));
}

QString mapKeysForBrowser(const QString& text)
{
    static const QRegularExpression keys(QStringLiteral("\\b(Ctrl|Strg)\\+(?:(Shift|Umschalt|Maj)\\+)?([A-Z])\\b"));
    QString out;
    qsizetype end = 0;
    for (auto found = keys.globalMatch(text); found.hasNext();) {
        const auto match = found.next();
        out += text.mid(end, match.capturedStart() - end) + replaceMatchedShortcut(match);
        end = match.capturedEnd();
    }
    return out + text.mid(end);
}

} // namespace halab::app
