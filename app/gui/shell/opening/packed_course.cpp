#include "gui/shell/opening/packed_course.h"

#include "common/labs/course_pack.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/course/lab_list.h"
#include "gui/learn/course/learning_record.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/home_page.h"
#include "gui/shell/main_window.h"
#include "gui/shell/opening/lab_opener.h"
#include "host/world.h"

#include <QCoreApplication>
#include <QTemporaryDir>

#include <memory>
#include <tuple>
#include <utility>

namespace halab::app {

namespace {

struct PackText {
    Q_DECLARE_TR_FUNCTIONS(PackedCourse)
};

/// Shows a message box once the window is visible.
void showMessageLater(MainWindow& window, const QString& text)
{
    QMetaObject::invokeMethod(
        &window, [&window, text] { showMessageBox(&window, text); }, Qt::QueuedConnection);
}

Status installPackedLabs(MainWindow& window, const CoursePack& pack)
{
    const auto folder = std::make_shared<QTemporaryDir>();
    QObject::connect(&window, &QObject::destroyed, [folder] { folder->remove(); });
    const auto machine = makeMachineHost();
    QStringList names;
    for (const auto& lab : pack.labs) {
        names << QString::fromStdString(lab.name);
        if (lab.bundle)
            HALAB_TRY(lab.bundle->extractTo(machine->host().disk(), folder->filePath(names.last()).toStdString()));
    }
    const auto missing = window.labOpener().list().restrictTo(names, folder->path(), sanitizeLine(pack.title));
    if (!missing.isEmpty())
        return fail(ErrorKind::NotFound, "this page does not have " + missing.join(u", ").toStdString());
    return {};
}

/// Reports each change of the student's progress to the learning platform. Relies on LabPage having saved the progress,
/// because LabPage receives each snapshot before this handler does.
void reportProgress(MainWindow& window)
{
    using ProgressKey = std::tuple<QString, int, int, bool, bool>;
    const auto onSnapshot = [&window, lastKey = ProgressKey()](const lab::SnapshotPtr& snapshot) mutable {
        const auto& guide = snapshot->guide;
        const auto id = window.labOpener().openLabId();
        const ProgressKey key{id, guide.currentStep, guide.score, guide.finished, guide.isCatchingUp()};
        if (std::exchange(lastKey, key) != key && window.labOpener().list().find(id))
            saveLearningRecord(makeLearningRecord(window.labOpener().list().course().chapters.first().labs, id));
    };
    QObject::connect(&window.controller(), &LabController::snapshotChanged, &window, onSnapshot);
}

} // namespace

void showPackedCourse(MainWindow& window, const std::string& json)
{
    if (json.empty())
        return;
    const auto pack = parseCoursePack(json);
    if (const auto listed = pack ? installPackedLabs(window, *pack) : Status(std::unexpected(pack.error())); !listed)
        return showMessageLater(window,
            PackText::tr("This course is damaged, and no points are reported. Ask its author to pack it again.") +
                QStringLiteral("\n\n") + sanitizeText(listed.error().toString()));
    if (!pack->isScorm)
        return;
    if (!importLearningRecord(loadLearningRecord(), window.labOpener().labs()))
        showMessageLater(window,
            PackText::tr("HA Lab cannot read the progress that the learning platform has kept. The exercises start "
                         "again. Your score and status on the platform stay."));
    window.homePage()->refresh();
    reportProgress(window);
}

} // namespace halab::app
