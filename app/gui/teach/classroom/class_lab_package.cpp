#include "gui/teach/classroom/class_lab_package.h"

#include "classroom/messages.h"
#include "gui/kit/widgets/text/display_text.h"
#include "host/world.h"
#include "lab/loading/lab_bundle.h"
#include "lab/loading/loader.h"
#include "redact/redactor.h"

#include <QCoreApplication>
#include <QStringList>

#include <utility>

namespace halab::app {

namespace {

struct LabPackageText {
    Q_DECLARE_TR_FUNCTIONS(ClassLabPackage)
};

/// Returns the locations of up to five secrets, such as "alertmanager.yml:12", but never their values.
QStringList findSecretLocations(const lab::LabBundle& bundle)
{
    constexpr int locationsMax = 5;
    QStringList locations;
    for (const auto& [path, text] : bundle.files())
        for (const int line : redact::findLinesWithSecrets(path, text))
            if (locations.size() < locationsMax)
                locations << sanitizeLine(path) + u':' + QString::number(line);
    return locations;
}

} // namespace

ClassLabPackage packLabForClass(const QString& folder)
{
    const auto machine = makeMachineHost();
    const auto& disk = machine->host().disk();
    const auto fullBundle = lab::LabBundle::read(disk, folder.toStdString());
    if (!fullBundle)
        return {.problem = sanitizeText(fullBundle.error().toString())};
    const auto exercise = lab::loadExercise(disk, folder.toStdString());
    if (exercise && !lab::runsOn(exercise->runtimes, "simulated"))
        return {
            .problem = LabPackageText::tr("It needs real sockets or programs, and a browser has neither. To send it, "
                                          "add “simulated” to its runtimes.")};
    const auto bundle = fullBundle->withoutNotes();
    auto bytes = bundle.toBytes();
    if (constexpr std::size_t kibi = 1024; bytes.size() > classroom::labBytesMax)
        return {.problem = LabPackageText::tr("Its compressed files have %1 KiB. A class sends at most %2 KiB.")
                               .arg((bytes.size() + kibi - 1) / kibi)
                               .arg(classroom::labBytesMax / kibi)};
    const auto secrets = findSecretLocations(bundle);
    return {.bytes = std::move(bytes),
        .problem = secrets.isEmpty()
            ? QString()
            : LabPackageText::tr("It holds what looks like a secret: %1. Every student could read it, and it travels "
                                 "unencrypted.")
                  .arg(secrets.join(QStringLiteral(", ")))};
}

} // namespace halab::app
