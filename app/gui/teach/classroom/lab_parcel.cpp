#include "gui/teach/classroom/lab_parcel.h"

#include "classroom/messages.h"
#include "gui/kit/widgets/shown_text.h"
#include "host/world.h"
#include "lab/loading/lab_bundle.h"
#include "lab/loading/loader.h"
#include "redact/redactor.h"

#include <QCoreApplication>
#include <QStringList>

#include <utility>

namespace halab::app {

namespace {

struct ParcelText {
    Q_DECLARE_TR_FUNCTIONS(LabParcel)
};

/// Returns the locations of up to five secrets, such as "alertmanager.yml:12", but never their values.
QStringList placesOfSecrets(const lab::LabBundle& bundle)
{
    constexpr int placesMax = 5;
    QStringList places;
    for (const auto& [path, text] : bundle.files())
        for (const int line : redact::findLinesWithSecrets(path, text))
            if (places.size() < placesMax)
                places << shownLine(path) + u':' + QString::number(line);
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
