#include "gui/shell/history/url_parameters.h"

#include "classroom/join_code.h"
#include "common/closest_word.h"
#include "gui/kit/widgets/text/display_text.h"
#include "lab/session.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>
#include <array>
#include <utility>

namespace halab::app {

namespace {

struct AddressText {
    Q_DECLARE_TR_FUNCTIONS(UrlParameters)
};

/// Maps the name of each string-valued URL parameter to its field in UrlParameters. Parameters are written in this
/// order.
constexpr std::array<std::pair<const char*, QString UrlParameters::*>, 7> urlParameterFields{
    {{"lab", &UrlParameters::lab}, {"page", &UrlParameters::page}, {"language", &UrlParameters::language},
        {"theme", &UrlParameters::theme}, {"timing", &UrlParameters::timing}, {"speed", &UrlParameters::speed},
        {"class", &UrlParameters::classAddress}}};

/// The result of validating one parameter. For a valid value, `text` is its canonical spelling. For an invalid value,
/// `text` is empty and `advice` tells the user what to do.
struct ParameterValue {
    QString text = {}, advice = {};
};

/// Returns true for the tracking parameters that mail programs and social networks add to links.
bool isTrackingParameter(const QString& name)
{
    static const QRegularExpression names(QStringLiteral(
        "^((utm|mtm|pk|mc)_.*|(fb|g|d|ms|tw|tt|y)clid|[gw]braid|gad_.*|igshid|_ga|_gl|_hs(enc|mi)|mkt_tok|trk|ref)$"));
    return names.match(name).hasMatch();
}

QString decodeQueryComponent(QString text)
{
    return QUrl::fromPercentEncoding(text.replace(u'+', u' ').toUtf8()).trimmed();
}

QString truncateForWarning(const QString& text)
{
    constexpr int lengthMax = 40;
    return sanitizeLine(text.size() > lengthMax ? text.left(lengthMax) + u'…' : text);
}

/// Returns a "Did you mean" message with the candidate closest to `word`, or `fallback` if none is close.
QString suggestSpelling(const QString& word, const QStringList& candidates, const QString& fallback)
{
    const auto suggestion = closestWord(word.toLower(), candidates);
    return suggestion.isEmpty() ? fallback : AddressText::tr("Did you mean “%1”?").arg(sanitizeLine(suggestion));
}

ParameterValue matchChoice(const QString& value, const QStringList& choices)
{
    for (const auto& choice : choices)
        if (choice.compare(value, Qt::CaseInsensitive) == 0)
            return {.text = choice};
    return {.advice = AddressText::tr("Use one of these: %1.").arg(sanitizeLine(choices.join(QStringLiteral(", "))))};
}

ParameterValue validateSpeed(QString value)
{
    const double speed = value.replace(u',', u'.').toDouble();
    if (speed >= lab::speedMin && speed <= lab::speedMax)
        return {.text = QString::number(speed)};
    return {.advice = AddressText::tr("Use a number from %1 to %2.").arg(lab::speedMin).arg(lab::speedMax)};
}

/// Validates a join code or class address. Rejects a bare host name without a dot or port, except "localhost", because
/// such a word is more likely a mistyped code.
ParameterValue validateClassAddress(const QString& value)
{
    const auto address = classroom::parseClassAddress(value.toStdString());
    if (address && (address->host != value.toStdString() || value.contains(u'.') || value == u"localhost"))
        return {.text = value};
    return {.advice = AddressText::tr("Use the code or the address that your teacher shows.")};
}

ParameterValue validateParameter(
    const QString& name, const QString& value, const UrlParameterChoices& choices, const QString& lab)
{
    if (name == u"language") // de-DE, fr_CA.UTF-8
        return matchChoice(value.section(QRegularExpression(QStringLiteral("[-_.]")), 0, 0), choices.languages);
    if (name == u"theme")
        return matchChoice(value, {"system", "light", "dark", "projector"});
    if (name == u"embed")
        return matchChoice(value.isEmpty() ? QStringLiteral("1") : value, {"1", "true", "yes", "0", "false", "no"});
    if (name == u"speed")
        return validateSpeed(value);
    if (name == u"class")
        return validateClassAddress(value);
    if (name == u"page" && !lab.isEmpty() && value == u"board")
        return {.text = value};
    if (name == u"page")
        return lab.isEmpty() ? matchChoice(value, {"clusters", "cluster", "own-lab"})
                             : ParameterValue{.advice = AddressText::tr("The address also names an exercise.")};
    if (name == u"lab") {
        const auto labs = choices.timingsByLab.keys();
        const auto id = matchChoice(value, labs).text;
        return {.text = id.isEmpty() ? choices.labIdsByFolder.value(value.toLower()) : id,
            .advice = suggestSpelling(
                value, labs + choices.labIdsByFolder.keys(), AddressText::tr("There is no exercise with this name."))};
    }
    auto timings = choices.timingsByLab.value(lab);
    if (lab.isEmpty())
        for (const auto& labTimings : choices.timingsByLab)
            timings << labTimings;
    timings.removeDuplicates();
    return matchChoice(value, timings);
}

/// Validates one parameter and stores it in `parameters`. Returns the reason for ignoring it, or an empty string on
/// success.
QString applyParameter(
    UrlParameters& parameters, const QString& name, const QString& value, const UrlParameterChoices& choices)
{
    if (value.size() > urlParameterLengthMax)
        return AddressText::tr("It is longer than %1 characters.").arg(urlParameterLengthMax);
    if (value.isEmpty() && name != u"embed")
        return AddressText::tr("It has no value.");
    const auto validated = validateParameter(name, value, choices, parameters.lab);
    if (validated.text.isEmpty())
        return validated.advice;
    if (name == u"embed")
        parameters.embed = QStringList{"1", "true", "yes"}.contains(validated.text);
    for (const auto& [fieldName, field] : urlParameterFields)
        if (name == QLatin1String(fieldName))
            parameters.*field = validated.text;
    return {};
}

} // namespace

UrlParameters parseUrlParameters(const QString& query, const UrlParameterChoices& choices)
{
    QStringList names{"embed"}, accepted;
    for (const auto& field : urlParameterFields)
        names << QLatin1String(field.first);
    const auto nameOf = [](const QString& part) { return decodeQueryComponent(part.section(u'=', 0, 0)).toLower(); };
    auto parts = QString(query).replace(QStringLiteral("&amp;"), QStringLiteral("&")).split(u'&', Qt::SkipEmptyParts);
    parts.removeIf([&](const QString& part) { return isTrackingParameter(nameOf(part)); });
    std::ranges::stable_partition(
        parts, [&](const QString& part) { return nameOf(part) == u"lab"; }); // the valid timings depend on the lab
    UrlParameters parameters;
    for (const auto& part : parts.mid(0, urlParametersMax)) {
        const auto name = nameOf(part), value = decodeQueryComponent(part.section(u'=', 1));
        const bool isKnown = names.contains(name);
        QString problem;
        if (!isKnown)
            problem = suggestSpelling(name, names, AddressText::tr("HA Lab has no such parameter."));
        else if (accepted.contains(name))
            problem = AddressText::tr("This parameter is there twice. The first one counts.");
        else
            problem = applyParameter(parameters, name, value, choices);
        if (problem.isEmpty())
            accepted << name;
        else // don't show the value of an unknown parameter, which may be a secret
            parameters.warnings << AddressText::tr("“%1” in the address was ignored. %2")
                                       .arg(truncateForWarning(isKnown ? name + u'=' + value : name), problem);
    }
    if (parts.size() > urlParametersMax)
        parameters.warnings.prepend(
            AddressText::tr("Only the first %1 parameters of the address were read.").arg(urlParametersMax));
    return parameters;
}

QString formatUrlParameters(const UrlParameters& parameters)
{
    QStringList parts;
    for (const auto& [name, field] : urlParameterFields)
        if (const auto& value = parameters.*field; !value.isEmpty())
            parts << QLatin1String(name) + u'=' + QString::fromLatin1(QUrl::toPercentEncoding(value, ":"));
    if (parameters.embed)
        parts << QStringLiteral("embed");
    return parts.join(u'&');
}

} // namespace halab::app
