#include "gui/inspector/configuration/typed_flag.h"

#include "base/flags.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace halab::app {

namespace {

/// Provides tr() with the translation context of this file.
struct FlagRefusal {
    Q_DECLARE_TR_FUNCTIONS(FlagRefusal)
};

} // namespace

namespace typed_flag {

/// The flag parsed from one input field.
struct Line {
    QString name;
    std::optional<QString> value;
    /// The field also contains a second flag.
    bool hasOtherFlag = false;
};

QString withoutQuotes(const QString& text)
{
    static const QRegularExpression quoted(QStringLiteral(R"re(^(?|"([^"]*)"|'([^']*)'|`([^`]*)`|“([^”]*)”)$)re"));
    const auto found = quoted.match(text);
    return found.hasMatch() ? found.captured(1) : text;
}

/// Removes what comes with a copied line: invisible characters, a YAML list dash and a trailing backslash.
QString cleaned(QString text)
{
    static const QRegularExpression extra(QStringLiteral(R"re([\x{200B}\x{FEFF}]|^\s*-\s+|\\\s*$)re"));
    return text.replace(QChar(QChar::Nbsp), u' ').remove(extra).trimmed();
}

Line lineOf(const QString& field)
{
    // Word processors turn two hyphens into a dash.
    static const QRegularExpression parts(
        QStringLiteral(R"re(^[-–—]*([^\s=]*)(\s*=\s*|\s+)?(.*)$)re"), QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression quoted(QStringLiteral(R"re("[^"]*"|'[^']*')re"));
    static const QRegularExpression otherFlag(QStringLiteral(R"re(\s--?[a-z])re"));
    auto text = withoutQuotes(cleaned(field));
    const auto found = parts.match(text);
    Line line{.name = found.captured(1), .value = {}};
    if (found.capturedLength(2) > 0)
        line.value = withoutQuotes(found.captured(3));
    line.hasOtherFlag = text.remove(quoted).contains(otherFlag);
    return line;
}

/// Returns true if the flag makes the program print its help or version and exit.
bool wantsPage(const QString& name)
{
    Flags none("", "");
    (void)none.parse({(name.size() == 1 ? "-" : "--") + name.toStdString()});
    return none.helpWanted() || none.versionWanted();
}

} // namespace typed_flag

std::optional<FlagText> typedFlag(const QString& nameField, const QString& valueField)
{
    const auto refused = [&](const QString& why) {
        return FlagText{.name = nameField, .value = valueField, .refusal = why};
    };
    auto flag = typed_flag::lineOf(nameField);
    auto second = typed_flag::lineOf(valueField);
    const auto text = typed_flag::cleaned(valueField), plain = typed_flag::withoutQuotes(text);
    const bool isWholeFlag = plain.startsWith(u"--") ||
        (second.value && (second.name == flag.name || (flag.name.isEmpty() && plain.startsWith(u'-'))));
    if (!isWholeFlag)
        second = {.name = flag.name, .value = text.isEmpty() ? std::nullopt : std::optional(plain)};
    if (flag.name.isEmpty())
        flag.name = second.name;
    if (flag.hasOtherFlag || second.hasOtherFlag || second.name != flag.name)
        return refused(FlagRefusal::tr("One row holds two flags. Click “+ Flag” to give each flag its own row."));
    if (flag.value && second.value && !flag.value->isEmpty() && flag.value != second.value)
        return refused(FlagRefusal::tr("--%1 has a value in both fields. Delete one of them.").arg(flag.name));
    const auto value = second.value ? second.value : flag.value;
    if (flag.name.isEmpty() && value)
        return refused(FlagRefusal::tr("A flag has a value, but no name. Write it as --name=value."));
    if (flag.name.isEmpty())
        return std::nullopt;
    if (typed_flag::wantsPage(flag.name))
        return refused(
            FlagRefusal::tr("With --%1 the program only prints a text and exits. Remove this row.").arg(flag.name));
    if (value)
        return FlagText{.name = flag.name, .value = *value};
    const QLatin1String no("no-");
    return flag.name.startsWith(no) ? FlagText{.name = flag.name.mid(no.size()), .value = QStringLiteral("false")}
                                    : FlagText{.name = flag.name, .value = QStringLiteral("true")};
}

} // namespace halab::app
