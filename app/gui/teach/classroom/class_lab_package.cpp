#include "gui/teach/classroom/class_lab_package.h"

#include "classroom/messages.h"
#include "gui/kit/widgets/text/display_text.h"
#include "host/world.h"
#include "lab/loading/lab_bundle.h"
#include "lab/loading/loader.h"

#include <QCoreApplication>

#include <utility>

namespace halab::app {

namespace {

struct LabPackageText {
    Q_DECLARE_TR_FUNCTIONS(ClassLabPackage)
};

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
    const auto bundle = fullBundle->forStudents();
    if (!bundle)
        return {.problem = sanitizeText(bundle.error().toString())};
    auto bytes = bundle->toBytes();
    if (constexpr std::size_t kibi = 1024; bytes.size() > classroom::labBytesMax)
        return {.problem = LabPackageText::tr("Its compressed files have %1 KiB. A class sends at most %2 KiB.")
                               .arg((bytes.size() + kibi - 1) / kibi)
                               .arg(classroom::labBytesMax / kibi)};
    return {.bytes = std::move(bytes)};
}

} // namespace halab::app
