#include "gui/inspector/configuration/typed_flag.h"

#include "base/flags.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace halab::app {

namespace {

/// Provides tr() with the translation context of this file.
struct FlagErrorText {
    Q_DECLARE_TR_FUNCTIONS(FlagErrorText)
};

} // namespace

namespace {

/// The flag parsed from one input field.
struct ParsedFlagField {
    QString name;
    std::optional<QString> value;
    /// True if the user entered more than one command-line flag in this input field.
    bool hasOtherFlag = false;
};

QString withoutQuotes(const QString& text)
{
    static const QRegularExpression quoted(QStringLiteral(R"re(^(?|"([^"]*)"|'([^']*)'|`([^`]*)`|“([^”]*)”)$)re"));
    const auto found = quoted.match(text);
    return found.hasMatch() ? found.captured(1) : text;
}

/// Removes what comes with a copied line: invisible characters, a YAML list dash and a trailing backslash.
QString stripCopyArtifacts(QString text)
{
    static const QRegularExpression extra(QStringLiteral(R"re([\x{200B}\x{FEFF}]|^\s*-\s+|\\\s*$)re"));
    return text.replace(QChar(QChar::Nbsp), u' ').remove(extra).trimmed();
}

ParsedFlagField parseFlagField(const QString& field)
{
    // Word processors turn two hyphens into a dash.
    static const QRegularExpression parts(
        QStringLiteral(R"re(^[-–—]*([^\s=]*)(\s*=\s*|\s+)?(.*)$)re"), QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression quoted(QStringLiteral(R"re("[^"]*"|'[^']*')re"));
    static const QRegularExpression otherFlag(QStringLiteral(R"re(\s--?[a-z])re"));
    auto text = withoutQuotes(stripCopyArtifacts(field));
    const auto found = parts.match(text);
    ParsedFlagField parsed{.name = found.captured(1), .value = {}};
    if (found.capturedLength(2) > 0)
        parsed.value = withoutQuotes(found.captured(3));
    parsed.hasOtherFlag = text.remove(quoted).contains(otherFlag);
    return parsed;
}

/// Returns true if the flag makes the program print its help or version and exit.
bool isHelpOrVersionFlag(const QString& name)
{
    Flags parser("", "");
    (void)parser.parse({(name.size() == 1 ? "-" : "--") + name.toStdString()});
    return parser.helpWanted() || parser.versionWanted();
}

} // namespace

std::optional<FlagText> parseTypedFlag(const QString& nameField, const QString& valueField)
{
    const auto reject = [&](const QString& reason) {
        return FlagText{.name = nameField, .value = valueField, .error = reason};
    };
    auto flag = parseFlagField(nameField);
    auto second = parseFlagField(valueField);
    const auto text = stripCopyArtifacts(valueField), unquoted = withoutQuotes(text);
    const bool isCompleteFlag = unquoted.startsWith(u"--") ||
        (second.value && (second.name == flag.name || (flag.name.isEmpty() && unquoted.startsWith(u'-'))));
    if (!isCompleteFlag)
        second = {.name = flag.name, .value = text.isEmpty() ? std::nullopt : std::optional(unquoted)};
    if (flag.name.isEmpty())
        flag.name = second.name;
    if (flag.hasOtherFlag || second.hasOtherFlag || second.name != flag.name)
        return reject(FlagErrorText::tr("One row holds two flags. Click “+ Flag” to give each flag its own row."));
    if (flag.value && second.value && !flag.value->isEmpty() && flag.value != second.value)
        return reject(FlagErrorText::tr("--%1 has a value in both fields. Delete one of them.").arg(flag.name));
    const auto value = second.value ? second.value : flag.value;
    if (flag.name.isEmpty() && value)
        return reject(FlagErrorText::tr("A flag has a value, but no name. Write it as --name=value."));
    if (flag.name.isEmpty())
        return std::nullopt;
    if (isHelpOrVersionFlag(flag.name))
        return reject(
            FlagErrorText::tr("With --%1 the program only prints a text and exits. Remove this row.").arg(flag.name));
    if (value)
        return FlagText{.name = flag.name, .value = *value};
    const QLatin1String negation("no-");
    return flag.name.startsWith(negation)
        ? FlagText{.name = flag.name.mid(negation.size()), .value = QStringLiteral("false")}
        : FlagText{.name = flag.name, .value = QStringLiteral("true")};
}

} // namespace halab::app
