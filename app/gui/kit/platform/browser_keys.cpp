#include "gui/kit/platform/browser_keys.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::app {

namespace browser_keys_detail {

struct Pair {
    /// The shortcut on each platform. `browser` is empty if there is none.
    std::string_view usual, here;
};

/// The first five never reach a page. The others do, but users expect the browser to handle them.
constexpr std::array<Pair, 11> pairs{{
    {.usual = "Ctrl+N", .here = "Ctrl+Alt+C"},
    {.usual = "Ctrl+T", .here = "F2"},
    {.usual = "Ctrl+Shift+N", .here = "Ctrl+Alt+N"},
    {.usual = "Ctrl+Shift+W", .here = "Ctrl+Alt+W"},
    {.usual = "Ctrl+Q", .here = ""},
    {.usual = "Ctrl+L", .here = "Ctrl+Alt+P"},
    {.usual = "Ctrl+R", .here = "Ctrl+Alt+B"},
    {.usual = "Ctrl++", .here = ""},
    {.usual = "Ctrl+=", .here = ""},
    {.usual = "Ctrl+-", .here = ""},
    {.usual = "Ctrl+0", .here = ""},
}};

QString textOf(std::string_view keys) { return QString::fromLatin1(keys.data(), qsizetype(keys.size())); }

/// Returns the browser's version of a localized shortcut such as "Strg+Umschalt+N", in the same language.
QString translated(const QRegularExpressionMatch& named)
{
    const auto shift = named.captured(2).isEmpty() ? QString() : QStringLiteral("Shift+");
    const auto usual = QStringLiteral("Ctrl+") + shift + named.captured(3);
    const auto* found = std::ranges::find(pairs, usual, [](const Pair& pair) { return textOf(pair.usual); });
    if (found == pairs.end() || found->here.empty())
        return named.captured();
    return textOf(found->here).replace(QStringLiteral("Ctrl"), named.captured(1));
}

} // namespace browser_keys_detail

QKeySequence browserKeys(const QKeySequence& usual)
{
    using namespace browser_keys_detail;
    const auto* found =
        std::ranges::find(pairs, usual, [](const Pair& pair) { return QKeySequence(textOf(pair.usual)); });
    return found == pairs.end() ? usual : QKeySequence(textOf(found->here));
}

QString browserKeys(const QString& text)
{
    static const QRegularExpression keys(QStringLiteral("\\b(Ctrl|Strg)\\+(?:(Shift|Umschalt|Maj)\\+)?([A-Z])\\b"));
    QString out;
    qsizetype end = 0;
    for (auto found = keys.globalMatch(text); found.hasNext();) {
        const auto match = found.next();
        out += text.mid(end, match.capturedStart() - end) + browser_keys_detail::translated(match);
        end = match.capturedEnd();
    }
    return out + text.mid(end);
}

} // namespace halab::app
