#include "gui/inspector/configuration/error_explanation.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <vector>

namespace halab::app {

namespace {

struct ErrorExplanation {
    /// Matches the server's error message.
    QRegularExpression message;
    const char* sentence; ///< The explanation. %1 is the pattern's first capture group.
};

QRegularExpression errorPattern(const char* pattern) { return QRegularExpression(QString::fromLatin1(pattern)); }

/// Returns a pattern for "cannot unmarshal !!YAML-KIND into GO-TYPE".
QRegularExpression unmarshalErrorPattern(const char* yamlKind, const char* goType)
{
    return QRegularExpression(QStringLiteral("cannot unmarshal !!%1 into (?:%2)(?![\\w.])")
                                  .arg(QLatin1String(yamlKind), QLatin1String(goType)));
}

// Patterns for the kind of YAML node in an unmarshal error.
constexpr auto yamlMap = "map", yamlSequence = "seq", yamlScalar = "\\w+ `.*`";
// Patterns for the Go types that expect a list, a map or a scalar. Other types get no explanation.
constexpr auto goListTypes = R"(\[\]\S+|config\.AlertmanagerConfigs|model\.LabelNames)";
constexpr auto goMapTypes = R"(map\[\S+|\w+\.plain|config\.\w+Config|config\.Receiver|model\.LabelSet|rulefmt\.\w+)";
constexpr auto goScalarTypes = R"(string|u?int\d*|float64|bool|time\.Duration|model\.LabelValue|config\.Secret)";

/// Returns the patterns of configuration errors, each with a plain-language explanation. The first matching pattern
/// wins.
const std::vector<ErrorExplanation>& errorExplanations()
{
    static const std::vector<ErrorExplanation> explanations{
        {unmarshalErrorPattern(yamlMap, goListTypes),
            QT_TRANSLATE_NOOP("PlainSentence", "A list is expected here. Start each item with a dash and a space.")},
        {unmarshalErrorPattern(yamlScalar, goListTypes),
            QT_TRANSLATE_NOOP(
                "PlainSentence", "A list is expected here, not one value. Start each item with a dash and a space.")},
        {unmarshalErrorPattern(yamlSequence, goMapTypes),
            QT_TRANSLATE_NOOP("PlainSentence", "Keys are expected here, not a list. Remove the dash or the brackets.")},
        {unmarshalErrorPattern(yamlScalar, goMapTypes),
            QT_TRANSLATE_NOOP(
                "PlainSentence", "Keys are expected here. Write each as “key: value”, with a space after the colon.")},
        {unmarshalErrorPattern(yamlSequence, goScalarTypes),
            QT_TRANSLATE_NOOP("PlainSentence", "One value is expected here, not a list.")},
        {unmarshalErrorPattern(yamlMap, goScalarTypes),
            QT_TRANSLATE_NOOP("PlainSentence",
                "One value is expected here, not keys. If it contains “: ” or “{”, put it in quotes.")},
        {unmarshalErrorPattern(yamlScalar, R"(u?int\d*)"),
            QT_TRANSLATE_NOOP("PlainSentence", "A whole number is expected here.")},
        {unmarshalErrorPattern(yamlScalar, "float64"),
            QT_TRANSLATE_NOOP("PlainSentence", "A number is expected here.")},
        {unmarshalErrorPattern(yamlScalar, "bool"), QT_TRANSLATE_NOOP("PlainSentence", "Write true or false here.")},
        {errorPattern(R"(duration string|unit (?:".*" )?in duration|invalid duration|` into time\.Duration)"),
            QT_TRANSLATE_NOOP("PlainSentence", "Write a duration as a whole number and a unit: 30s, 5m or 1h30m.")},
        {errorPattern(R"(field (\S+) not found in type)"),
            QT_TRANSLATE_NOOP("PlainSentence", "There is no key %1 here. Check its spelling and its indentation.")},
        {errorPattern(R"re((?:field|key) "?([^\s"]+)"? already (?:set|defined))re"),
            QT_TRANSLATE_NOOP("PlainSentence", "The key %1 is written twice at the same level. Keep only one.")},
        {errorPattern("found a tab character"),
            QT_TRANSLATE_NOOP("PlainSentence", "Indent with spaces, not with tabs.")},
        {errorPattern("found character that cannot start any token"),
            QT_TRANSLATE_NOOP(
                "PlainSentence", "Indent with spaces, not with tabs. Put a value that starts with @ or % in quotes.")},
        {errorPattern(R"(did not find expected ',' or '([\]}])')"),
            QT_TRANSLATE_NOOP("PlainSentence", "A closing %1 or a comma is missing, here or nearby.")},
        {errorPattern("found unexpected end of stream"),
            QT_TRANSLATE_NOOP("PlainSentence", "A quotation mark is opened, but never closed.")},
        {errorPattern("could not find expected ':'"),
            QT_TRANSLATE_NOOP(
                "PlainSentence", "Here or above, a key lacks its colon, or a colon or dash lacks the space after it.")},
        {errorPattern("did not find expected (?:key|'-' indicator)"),
            QT_TRANSLATE_NOOP("PlainSentence",
                "A line here or nearby does not fit the lines above it. Check indentation and dashes.")},
        {errorPattern("mapping values are not allowed"),
            QT_TRANSLATE_NOOP(
                "PlainSentence", "No key can start here. Check the indentation, and the colon in the line above.")},
        {errorPattern("block sequence entries are not allowed"),
            QT_TRANSLATE_NOOP("PlainSentence", "No list can start here. Put the dash on a new line.")},
        {errorPattern(R"(flag '(\S+)' cannot be repeated)"),
            QT_TRANSLATE_NOOP("PlainSentence", "--%1 is in the list twice. Keep only one row.")},
        {errorPattern(R"(expected argument for flag '(\S+)')"),
            QT_TRANSLATE_NOOP("PlainSentence", "%1 needs a value.")},
    };
    return explanations;
}

} // namespace

QString explainLoadError(const QString& message)
{
    for (const auto& explanation : errorExplanations()) {
        if (const auto found = explanation.message.match(message); found.hasMatch())
            return QCoreApplication::translate("PlainSentence", explanation.sentence)
                .replace(QStringLiteral("%1"), found.captured(1));
    }
    return {};
}

QString withErrorExplanation(const QString& message)
{
    const auto sentence = explainLoadError(message);
    return sentence.isEmpty() ? message : message + u'\n' + sentence;
}

} // namespace halab::app
