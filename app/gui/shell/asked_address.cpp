#include "gui/shell/asked_address.h"

#include "classroom/code.h"
#include "gui/inspector/configuration/likely_word.h"
#include "gui/kit/widgets/shown_text.h"
#include "lab/session.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>
#include <array>
#include <utility>

namespace halab::app {

namespace asked_address {

struct AddressText {
    Q_DECLARE_TR_FUNCTIONS(AskedAddress)
};

/// The string parameters and their members, in output order.
constexpr std::array<std::pair<const char*, QString AskedAddress::*>, 7> fields{{{"lab", &AskedAddress::lab},
    {"page", &AskedAddress::page}, {"language", &AskedAddress::language}, {"theme", &AskedAddress::theme},
    {"timing", &AskedAddress::timing}, {"speed", &AskedAddress::speed}, {"class", &AskedAddress::classPlace}}};

/// The result of validating one parameter: its canonical spelling in `text`, or an empty `text` and `advice` for the
/// user.
struct Value {
    QString text = {}, advice = {};
};

/// Returns true for the tracking parameters that mail programs and social networks add to links.
bool isTracking(const QString& name)
{
    static const QRegularExpression names(QStringLiteral(
        "^((utm|mtm|pk|mc)_.*|(fb|g|d|ms|tw|tt|y)clid|[gw]braid|gad_.*|igshid|_ga|_gl|_hs(enc|mi)|mkt_tok|trk|ref)$"));
    return names.match(name).hasMatch();
}

QString decoded(QString text) { return QUrl::fromPercentEncoding(text.replace(u'+', u' ').toUtf8()).trimmed(); }

QString quoted(const QString& text)
{
    constexpr int shownMax = 40;
    return shownLine(text.size() > shownMax ? text.left(shownMax) + u'…' : text);
}

/// Returns a "Did you mean" message with the candidate closest to `word`, or `fallback` if none is close.
QString guess(const QString& word, const QStringList& words, const QString& otherwise)
{
    const auto meant = likelyWord(word.toLower(), words);
    return meant.isEmpty() ? otherwise : AddressText::tr("Did you mean “%1”?").arg(shownLine(meant));
}

Value oneOf(const QString& value, const QStringList& all)
{
    for (const auto& one : all)
        if (one.compare(value, Qt::CaseInsensitive) == 0)
            return {.text = one};
    return {.advice = AddressText::tr("Use one of these: %1.").arg(shownLine(all.join(QStringLiteral(", "))))};
}

Value speedOf(QString value)
{
    const double speed = value.replace(u',', u'.').toDouble();
    if (speed >= lab::speedMin && speed <= lab::speedMax)
        return {.text = QString::number(speed)};
    return {.advice = AddressText::tr("Use a number from %1 to %2.").arg(lab::speedMin).arg(lab::speedMax)};
}

/// Validates a join code or class address. Rejects a single word that is not a code: it could be a host name, but is
/// more likely a typo.
Value classOf(const QString& value)
{
    const auto place = classroom::placeOf(value.toStdString());
    if (place && (place->host != value.toStdString() || value.contains(u'.') || value == u"localhost"))
        return {.text = value};
    return {.advice = AddressText::tr("Use the code or the address that your teacher shows.")};
}

Value valueOf(const QString& name, const QString& value, const AddressChoices& choices, const QString& lab)
{
    if (name == u"language") // de-DE, fr_CA.UTF-8
        return oneOf(value.section(QRegularExpression(QStringLiteral("[-_.]")), 0, 0), choices.languages);
    if (name == u"theme")
        return oneOf(value, {"system", "light", "dark", "projector"});
    if (name == u"embed")
        return oneOf(value.isEmpty() ? QStringLiteral("1") : value, {"1", "true", "yes", "0", "false", "no"});
    if (name == u"speed")
        return speedOf(value);
    if (name == u"class")
        return classOf(value);
    if (name == u"page")
        return lab.isEmpty() ? oneOf(value, {"clusters", "cluster", "own-lab"})
                             : Value{.advice = AddressText::tr("The address also names an exercise.")};
    if (name == u"lab") {
        const auto labs = choices.labs.keys();
        const auto id = oneOf(value, labs).text;
        return {.text = id.isEmpty() ? choices.folders.value(value.toLower()) : id,
            .advice =
                guess(value, labs + choices.folders.keys(), AddressText::tr("There is no exercise with this name."))};
    }
    auto timings = choices.labs.value(lab);
    if (lab.isEmpty())
        for (const auto& more : choices.labs)
            timings << more;
    timings.removeDuplicates();
    return oneOf(value, timings);
}

/// Validates one parameter and stores it in `parameters`. Returns the reason for ignoring it, or an empty string on
/// success.
QString take(AskedAddress& asked, const QString& name, const QString& value, const AddressChoices& choices)
{
    if (value.size() > parameterLettersMax)
        return AddressText::tr("It is too long.");
    if (value.isEmpty() && name != u"embed")
        return AddressText::tr("It has no value.");
    const auto read = valueOf(name, value, choices, asked.lab);
    if (read.text.isEmpty())
        return read.advice;
    if (name == u"embed")
        asked.embed = QStringList{"1", "true", "yes"}.contains(read.text);
    for (const auto& [known, field] : fields)
        if (name == QLatin1String(known))
            asked.*field = read.text;
    return {};
}

} // namespace asked_address

AskedAddress readAddress(const QString& query, const AddressChoices& choices)
{
    namespace detail = asked_address;
    using detail::AddressText;
    QStringList names{"embed"}, taken;
    for (const auto& field : detail::fields)
        names << QLatin1String(field.first);
    const auto nameOf = [](const QString& part) { return detail::decoded(part.section(u'=', 0, 0)).toLower(); };
    auto parts = QString(query).replace(QStringLiteral("&amp;"), QStringLiteral("&")).split(u'&', Qt::SkipEmptyParts);
    parts.removeIf([&](const QString& part) { return detail::isTracking(nameOf(part)); });
    std::ranges::stable_partition(
        parts, [&](const QString& part) { return nameOf(part) == u"lab"; }); // the valid timings depend on the lab
    AskedAddress asked;
    for (const auto& part : parts.mid(0, parametersMax)) {
        const auto name = nameOf(part), value = detail::decoded(part.section(u'=', 1));
        const bool isKnown = names.contains(name);
        QString why;
        if (!isKnown)
            why = detail::guess(name, names, AddressText::tr("HA Lab has no such parameter."));
        else if (taken.contains(name))
            why = AddressText::tr("This parameter is there twice. The first one counts.");
        else
            why = detail::take(asked, name, value, choices);
        if (why.isEmpty())
            taken << name;
        else // don't show the value of an unknown parameter, which may be a secret
            asked.ignored << AddressText::tr("“%1” in the address was ignored. %2")
                                 .arg(detail::quoted(isKnown ? name + u'=' + value : name), why);
    }
    if (parts.size() > parametersMax)
        asked.ignored.prepend(
            AddressText::tr("Only the first %1 parameters of the address were read.").arg(parametersMax));
    return asked;
}

QString queryOf(const AskedAddress& asked)
{
    QStringList parts;
    for (const auto& [name, field] : asked_address::fields)
        if (const auto& value = asked.*field; !value.isEmpty())
            parts << QLatin1String(name) + u'=' + QString::fromLatin1(QUrl::toPercentEncoding(value, ":"));
    if (asked.embed)
        parts << QStringLiteral("embed");
    return parts.join(u'&');
}

} // namespace halab::app
