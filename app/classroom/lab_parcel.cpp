#include "classroom/lab_parcel.h"

#include "base/url.h"
#include "classroom/messages.h"
#include "deploy/targets/secret_words.h"
#include "host/world.h"
#include "lab/loading/lab_bundle.h"
#include "lab/loading/loader.h"
#include "widgets/shown_text.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QStringList>

#include <utility>

namespace halab::app {

namespace {

struct ParcelText {
    Q_DECLARE_TR_FUNCTIONS(LabParcel)
};

/// The nodes of a lab have names without dots, and no secret path.
bool lineHoldsSecret(const QString& line)
{
    static const QRegularExpression made(QStringLiteral("PRIVATE KEY-----|\\$2[aby]\\$\\d\\d\\$|Bearer [\\w.~+/-]{8}"));
    static const QRegularExpression address(QStringLiteral("https?://[^\\s\"'<>]+"));
    static const QRegularExpression field(
        QStringLiteral("\\b(\\w++)[\"']?\\s*+[:=]\\s*+[\"']?+(?!https?:)[^\\s\"',{}#]"));
    for (const auto& found : address.globalMatch(line)) {
        const auto url = parseUrl(found.captured().toStdString());
        if (url &&
            (url->host.find('.') == std::string::npos ? deploy::hasSecretPart(*url) : deploy::isSecretAddress(*url)))
            return true;
    }
    for (const auto& found : field.globalMatch(line))
        if (deploy::isSecretField(found.captured(1).toLower().toStdString()))
            return true;
    return line.contains(made);
}

/// "alertmanager.yml:12"; never what stands there.
QStringList placesOfSecrets(const lab::LabBundle& bundle)
{
    constexpr int placesMax = 5;
    QStringList places;
    for (const auto& [path, text] : bundle.files()) {
        const auto lines = QString::fromStdString(text).split(u'\n');
        for (int i = 0; i < lines.size() && places.size() < placesMax; ++i)
            if (lineHoldsSecret(lines[i]))
                places << shownLine(path) + u':' + QString::number(i + 1);
    }
    return places;
}

} // namespace

LabParcel parcelOf(const QString& folder)
{
    const auto machine = makeMachineHost();
    const auto& disk = machine->host().disk();
    const auto whole = lab::LabBundle::read(disk, folder.toStdString());
    if (!whole)
        return {.objection = shownText(whole.error().toString())};
    const auto exercise = lab::loadExercise(disk, folder.toStdString());
    if (exercise && !lab::runsOn(exercise->runtimes, "simulated"))
        return {.objection = ParcelText::tr("It needs real sockets or programs, and a browser has neither. To send it, "
                                            "add “simulated” to its runtimes.")};
    const auto bundle = whole->withoutNotes();
    auto bytes = bundle.bytes();
    if (constexpr std::size_t kibi = 1024; bytes.size() > classroom::labBytesMax)
        return {.objection = ParcelText::tr("Its compressed files have %1 KiB. A class sends at most %2 KiB.")
                                 .arg((bytes.size() + kibi - 1) / kibi)
                                 .arg(classroom::labBytesMax / kibi)};
    const auto secrets = placesOfSecrets(bundle);
    return {.bytes = std::move(bytes),
        .objection = secrets.isEmpty()
            ? QString()
            : ParcelText::tr("It holds what looks like a secret: %1. Every student could read it, and it travels "
                             "unencrypted.")
                  .arg(secrets.join(QStringLiteral(", ")))};
}

} // namespace halab::app
