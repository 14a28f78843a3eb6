#include "gui/shell/teaching.h"

#include "classroom/join_code.h"
#include "common/progress/incident_choice.h"
#include "common/progress/saved_runs.h"
#include "common/talk/talk.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/course/lab_list.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/course_day.h"
#include "gui/shell/home_page.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/opening/lab_consent_dialog.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/presentation_launcher.h"
#include "gui/shell/window_pages.h"
#include "gui/teach/classroom/class_draft.h"
#include "gui/teach/classroom/class_host.h"
#include "gui/teach/classroom/class_lab_package.h"
#include "gui/teach/classroom/class_page.h"
#include "gui/teach/classroom/open_class_dialog.h"
#include "gui/teach/classroom/student/class_strip.h"
#include "gui/teach/classroom/student/join_dialog.h"
#include "gui/teach/classroom/student/student_session.h"
#include "gui/teach/classroom/student/task_lab.h"
#include "gui/teach/classroom/talk_room.h"
#include "gui/teach/classroom/teacher_strip.h"
#include "gui/teach/present/notes_view.h"
#include "gui/teach/present/presentation_windows.h"
#include "gui/teach/present/presenter.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "lab/prepared_run.h"

#include <QDateTime>
#include <QGuiApplication>
#include <QMenu>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

LabInfo labInFolder(const LabList& list, const QString& folder)
{
    auto lab = list.findByFolder(folder).value_or(readLabInfo(folder));
    lab.id = taskNameOf(lab);
    return lab;
}

} // namespace

Teaching::Teaching(LabController& controller, WindowPages& pages, LabOpener& labs)
    : QObject(&pages)
    , m_controller(controller)
    , m_pages(pages)
    , m_labs(labs)
    , m_studentSession(new StudentSession(controller, labs.list(), this))
    , m_presentations(new PresentationLauncher(controller, pages, labs, this))
    , m_day(new CourseDay(*this, pages))
{
    connect(m_presentations, &PresentationLauncher::started, this, &Teaching::onPresentationStarted);
    connect(m_presentations, &PresentationLauncher::endedByUser, this, [this] {
        if (m_returnsToClass && m_classHost->isOpen() && m_controller.isOpen()) // otherwise the lab shows its error
            showClass();
    });
    connect(m_presentations, &PresentationLauncher::positionChanged, this, &Teaching::storeTalkPosition);
    connect(m_studentSession, &StudentSession::openTaskRequested, this, &Teaching::openTask);
    connect(m_studentSession, &StudentSession::ended, this, [this](const QString& reason) {
        showMessageBox(m_pages.window(), tr("You are no longer in the class: %1").arg(reason));
    });
    connect(m_studentSession, &StudentSession::aboutToReplaceLab, this, [this] {
        if (!hasCapability(Capability::Sockets))
            return;
        while (m_pages.isOverlayShown()) // otherwise "Start over" would run files that the student has not consented to
            m_pages.goBack();
        m_pages.lab()->cluster()->confirmDiscard();
        m_labs.goHome();
    });
    connect(&labs.list(), &LabList::changed, this, &Teaching::refreshLabs);
    // the teacher may be returning from an editor
    connect(qGuiApp, &QGuiApplication::applicationStateChanged, this, &Teaching::refreshLabs);
}

QList<QWidget*> Teaching::makeStrips(QWidget* parent)
{
    auto* studentStrip = new ClassStrip(*m_studentSession, parent);
    connect(studentStrip, &ClassStrip::renameRequested, this, [this] { joinClass(); });
    connect(studentStrip, &ClassStrip::newSeatRequested, this,
        [this] { showJoinDialog(m_studentSession->savedSeat().address, {}); });
    m_teacherStrip = new TeacherStrip(parent);
    connect(m_teacherStrip, &TeacherStrip::showClassRequested, this,
        [this] { m_classHost && m_classHost->isOpen() ? showClass() : askForAddress(InterruptedClass::find()); });
    connect(m_teacherStrip, &TeacherStrip::discardRequested, this, &Teaching::discardInterruptedClass);
    connect(&m_pages, &WindowPages::currentChanged, m_teacherStrip, [this] { updateTeacherStrip(); });
    updateTeacherStrip();
    return {studentStrip, m_teacherStrip};
}

void Teaching::discardInterruptedClass()
{
    const auto interrupted = InterruptedClass::find();
    if (!interrupted) // another window has continued it
        return updateTeacherStrip();
    askConfirmation(m_pages.window(), tr("Discard the class of %1?").arg(interrupted->timeText()),
        tr("This deletes its seats and results.") + u' ' + interrupted->countsText(), tr("Discard the class"),
        [this, draft = interrupted->draft] {
            if (draft->claim())
                draft->remove();
            updateTeacherStrip();
        });
}

void Teaching::storeTalkPosition()
{
    if (m_classHost)
        m_classHost->setTalkPosition(m_presentations->position());
}

void Teaching::updateTeacherStrip()
{
    const bool isOpen = m_classHost && m_classHost->isOpen();
    if (!m_teacherStrip)
        return;
    if (isOpen && m_pages.currentWidget() != m_page)
        return m_teacherStrip->showOpen(m_page->status());
    const bool isAtHome = m_pages.currentWidget() == m_pages.home() && hasCapability(Capability::Sockets);
    if (const auto interrupted = isAtHome ? InterruptedClass::find() : std::nullopt)
        return m_teacherStrip->showInterrupted(*interrupted);
    m_teacherStrip->hide();
}

Teaching::~Teaching() { endPresentation(); }

PresentationWindows* Teaching::stage() const { return m_presentations->stage(); }

void Teaching::present()
{
    if (!stage() && m_page && m_pages.currentWidget() == m_page)
        return m_page->toggleWall();
    m_presentations->presentCurrentPage();
}

void Teaching::onPresentationStarted()
{
    m_returnsToClass = m_page && m_pages.currentWidget() == m_page;
    connect(&stage()->presenter(), &Presenter::audienceRequested, this, [this] {
        if (m_classHost && m_classHost->isOpen())
            m_room->toggleAddress();
        else if (hasCapability(Capability::Sockets))
            openClass();
    });
    if (m_room)
        m_room->follow(stage()->presenter());
}

QWidget* Teaching::dialogParent() const { return stage() ? stage()->teachersWindow() : m_pages.window(); }

/// Ends the presentation. Its windows are deleted immediately, because they are connected to the lab and would
/// otherwise stay open.
void Teaching::endPresentation()
{
    m_presentations->end();
    if (m_page)
        m_page->closeWall();
}

void Teaching::openClass()
{
    if (m_classHost && m_classHost->isOpen())
        return showClass();
    const auto interrupted = InterruptedClass::find();
    if (!interrupted)
        return askForAddress({});
    askToChoose(dialogParent(), tr("Continue the class of %1?").arg(interrupted->timeText()),
        tr("HA Lab ended while this class was open. Its results are kept, even if you open a new class.") + u' ' +
            interrupted->countsText(),
        {{QStringLiteral("yes"), tr("Continue the class"), [this, interrupted] { askForAddress(interrupted); }},
            {QStringLiteral("newClass"), tr("Open a new class"), [this] { askForAddress({}); }}},
        tr("Cancel"));
}

LabInfo Teaching::firstExercise() const
{
    if (m_pages.isInLab() && !m_pages.lab()->cluster()->isCluster())
        return labInFolder(m_labs.list(), QString::fromStdString(m_controller.options().labFolder));
    const auto plan = DayPlan::load(QDate::currentDate());
    for (const auto& item : plan.items().mid(plan.next()))
        if (const auto lab = std::ranges::find(m_labs.labs(), item.lab, &LabInfo::id); lab != m_labs.labs().end())
            return *lab;
    return m_labs.nextExercise().value_or(m_labs.labs().value(0));
}

QList<LabInfo> Teaching::exercises() const
{
    auto labs = m_labs.labs();
    auto folders = m_labFolders;
    if (m_labs.isLabOpen() && !m_pages.lab()->cluster()->isCluster())
        folders.prepend(QString::fromStdString(m_controller.options().labFolder));
    for (const auto& folder : std::as_const(folders))
        if (const auto lab = labInFolder(m_labs.list(), folder); !std::ranges::contains(labs, lab.id, &LabInfo::id))
            labs << lab;
    return labs;
}

/// Prepares `lab` as an assignment for the class. Passes the assignment (ClassTask) and the packed lab files to the
/// callback `then`. Built-in labs are packed too, because a student's installation may lack them.
/// A lab with incidents gets the number `incident`, or a newly drawn one for 0.
void Teaching::prepareTask(
    const LabInfo& lab, const QString& timing, std::uint64_t incident, const TaskReadyCallback& then)
{
    if (!lab.error.isEmpty())
        return showMessageBox(
            m_pages.window(), tr("“%1” cannot be opened.").arg(lab.title) + QStringLiteral("\n\n") + lab.error);
    lab::SessionOptions options{.labFolder = lab.folder.toStdString(), .seed = incident};
    assignIncident(options, lab.id, m_classHost && m_classHost->isOpen() ? m_classHost->roster().task().incident : 0);
    const classroom::ClassTask task{
        .lab = classroom::ClassTask::nameWithIncident(taskNameOf(lab).toStdString(), options.seed),
        .timing = (lab.timings.contains(timing) ? timing : lab.timings.value(0)).toStdString(),
        .isTeachersOwnLab = !lab.isInCourse() && lab.origin != LabInfo::Origin::Practice,
        .incident = options.seed};
    const auto proceed = [this, lab, task, then](const std::string& bundle) {
        if (lab.origin == LabInfo::Origin::Unlisted && !m_labFolders.contains(lab.folder))
            m_labFolders << lab.folder;
        then(task, bundle);
        refreshLabs();
    };
    const auto bundle = packLabForClass(lab.folder);
    if (bundle.problem.isEmpty() || !task.isTeachersOwnLab)
        return proceed(bundle.bytes);
    askToChoose(dialogParent(), tr("“%1” cannot be sent to the students").arg(lab.title),
        bundle.problem + QStringLiteral("\n\n") +
            tr("If it is not sent, only students who have its folder can open it."),
        {{QStringLiteral("withoutSending"), tr("Open without sending"), [proceed] { proceed({}); }}}, tr("Cancel"));
}

void Teaching::askForAddress(const std::optional<InterruptedClass>& interrupted)
{
    m_labFolders = interrupted ? interrupted->context.labFolders : QStringList();
    const bool isExercise = m_pages.isInLab() && !m_pages.lab()->cluster()->isCluster();
    auto lab = firstExercise();
    auto timing = isExercise ? QString::fromStdString(m_controller.options().timing) : m_pages.home()->timing();
    auto incident = isExercise ? openIncidentOf(lab) : 0;
    const auto labs = exercises();
    if (const auto known = interrupted
            ? std::ranges::find(labs, QString::fromStdString(interrupted->saved.task.labId()), &LabInfo::id)
            : labs.end();
        known != labs.end() && known->isExercise()) {
        lab = *known;
        timing = QString::fromStdString(interrupted->saved.task.timing);
        incident = interrupted->saved.task.incident;
    }
    prepareTask(
        lab, timing, incident, [this, lab, interrupted](const classroom::ClassTask& task, const std::string& bundle) {
            auto* dialog = new OpenClassDialog(lab.title, externallyReachableAddresses(), dialogParent());
            dialog->setAttribute(Qt::WA_DeleteOnClose);
            if (interrupted && interrupted->context.address)
                dialog->preselect(*interrupted->context.address);
            connect(dialog, &OpenClassDialog::openRequested, this, [=, this] {
                if (const auto hosted = hostClass(dialog->address(), lab, task, bundle, interrupted); !hosted)
                    return dialog->showError(sanitizeText(hosted.error().message));
                dialog->accept();
                if (!stage())
                    return showClass();
                m_room->toggleAddress();
                stage()->teachersWindow()->activateWindow();
            });
            dialog->open();
        });
}

Status Teaching::hostClass(const SocketAddress& address, const LabInfo& lab, const classroom::ClassTask& task,
    const std::string& bundle, const std::optional<InterruptedClass>& interrupted)
{
    if (!m_classHost)
        makePage();
    if (interrupted)
        HALAB_TRY(interrupted->draft->claim());
    m_classHost->setCourse(exercises());
    HALAB_TRY(m_classHost->open(address, task, lab.folder.toStdString(), bundle));
    m_classHost->setLabFolders(m_labFolders);
    storeTalkPosition();
    if (!interrupted)
        return {};
    m_classHost->restore(*interrupted);
    // Queued, because it replaces the running presentation, whose window may own the dialog that calls this.
    QMetaObject::invokeMethod(
        this, [this, position = interrupted->context.talkPosition] { m_presentations->resume(position); },
        Qt::QueuedConnection);
    return {};
}

void Teaching::makePage()
{
    m_classHost = new ClassHost(this);
    m_page = m_pages.addOverlay<ClassPage>(*m_classHost);
    m_room = new TalkRoom(
        *m_classHost, [this](const QString& folder) { return labInFolder(m_labs.list(), folder).id; }, m_classHost);
    connect(m_room, &TalkRoom::exerciseRequested, this,
        [this](const QString& folder) { beginExercise(labInFolder(m_labs.list(), folder)); });
    connect(m_presentations, &PresentationLauncher::talkBegun, m_room, &TalkRoom::forgetAssignments);
    if (stage())
        m_room->follow(stage()->presenter());
    connect(m_page, &ClassPage::changeExerciseRequested, this, &Teaching::chooseExercise);
    connect(m_page, &ClassPage::presentRequested, this, [this] {
        m_presentations->present(
            planLabTalk(m_classHost->lesson().folder.toStdString(), m_classHost->roster().task().timing));
    });
    connect(m_page, &ClassPage::resendRequested, this, &Teaching::resendExercise);
    connect(m_page, &ClassPage::nextPlanItemRequested, m_day, &CourseDay::startNextPlanItem);
    connect(m_page, &ClassPage::editPlanRequested, m_day, &CourseDay::editPlan);
    connect(m_page, &ClassPage::saveDocumentsRequested, m_day, &CourseDay::saveClassDocuments);
    connect(m_page, &ClassPage::closeRequested, this, [this] { closeClass([this] { m_pages.goBack(); }); });
    connect(m_classHost, &ClassHost::draftFailed, this, [this](const Error& error) {
        showMessageBox(dialogParent(),
            tr("HA Lab could not write a draft of the class, so save its results yourself. %1")
                .arg(sanitizeText(error.toString())));
    });
    connect(m_classHost, &ClassHost::changed, this, [this] {
        if (stage())
            stage()->notes().setStatus(m_page->status());
        updateTeacherStrip();
    });
}

void Teaching::showClass()
{
    if (m_pages.currentWidget() != m_page)
        m_pages.showOverlay(m_page);
    refreshLabs();
    m_page->focusFirst();
}

void Teaching::refreshLabs()
{
    if (!m_classHost || !m_classHost->isOpen())
        return;
    m_classHost->setCourse(exercises());
    m_classHost->setLabFolders(m_labFolders);
    m_classHost->checkLabChanged();
}

/// Returns the number of the incident that the teacher has open in `lab`, or 0. The class gets a new one if it has had
/// that already.
std::uint64_t Teaching::openIncidentOf(const LabInfo& lab) const
{
    const auto snapshot = m_controller.snapshot();
    if (!snapshot || !snapshot->guide.incident || m_controller.options().labFolder != lab.folder.toStdString())
        return 0;
    const auto number = snapshot->guide.incident->number;
    const bool isAssigned = m_classHost && m_classHost->isOpen() && m_classHost->roster().task().incident == number;
    return isAssigned || !std::in_range<int>(number) ? 0 : number;
}

void Teaching::beginExercise(const LabInfo& lab) { assignExercise(lab, openIncidentOf(lab)); }

void Teaching::assignExercise(const LabInfo& lab, std::uint64_t incident)
{
    prepareTask(lab, QString::fromStdString(m_classHost->roster().task().timing), incident,
        [this, lab](const classroom::ClassTask& task, const std::string& bundle) {
            if (m_classHost->isOpen())
                m_classHost->switchExercise(task, lab.folder.toStdString(), bundle);
        });
}

void Teaching::resendExercise()
{
    m_labs.list().refresh();
    const auto lab = labInFolder(m_labs.list(), m_classHost->lesson().folder);
    askConfirmation(m_pages.window(), tr("Send “%1” again?").arg(lab.title),
        tr("The exercise starts again in every student's window. The results so far are kept."), tr("Send it again"),
        [this, lab, incident = m_classHost->roster().task().incident] { assignExercise(lab, incident); });
}

void Teaching::chooseExercise()
{
    auto* menu = new QMenu(m_pages.window());
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setObjectName(QStringLiteral("classExercises"));
    menu->setStyleSheet(QStringLiteral("QMenu { menu-scrollable: 1; }"));
    const auto currentLabId = QString::fromStdString(m_classHost->roster().task().labId());
    for (const auto& lab : exercises()) {
        if (!lab.isExercise())
            continue;
        auto* entry = menu->addAction(
            sanitizeLabel(lab.number == 0 ? lab.title : lab.numberLabel() + QStringLiteral("  ") + lab.title), this,
            [this, lab] {
                askConfirmation(m_pages.window(), tr("Open “%1” for the whole class?").arg(lab.title),
                    tr("This exercise replaces the current one in every student's window. The results so far are "
                       "kept."),
                    tr("Open exercise"), [this, lab] { beginExercise(lab); });
            });
        entry->setCheckable(true);
        entry->setChecked(lab.id == currentLabId);
    }
    const auto* button = m_page->findChild<QWidget*>(QStringLiteral("nextExercise"));
    menu->popup(button->mapToGlobal(button->rect().bottomLeft()));
}

bool Teaching::hasUnsavedResults() const { return m_classHost && m_classHost->hasUnsavedResults(); }

void Teaching::closeClass(const std::function<void()>& then)
{
    const auto close = [this, then] {
        if (m_classHost)
            m_classHost->close();
        then();
    };
    if (!hasUnsavedResults())
        return close();
    askConfirmation(m_pages.window(), tr("Close the class?"),
        tr("This deletes all results that you have not saved. To keep them, click “Save…” first."), tr("Close class"),
        close);
}

void Teaching::joinClass(const QString& address)
{
    const auto savedSeat = m_studentSession->savedSeat();
    const auto endpoint = classroom::parseClassAddress(address.toStdString());
    const bool isKnown =
        endpoint && endpoint->toString() == savedSeat.address.toStdString() && !m_studentSession->isInClass();
    if (isKnown && savedSeat.isBoundToTab())
        m_studentSession->rejoin(true);
    else if (!isKnown || !savedSeat.canRejoin(QDateTime::currentDateTime()))
        showJoinDialog(address.isEmpty() ? savedSeat.address : address, savedSeat.name);
}

void Teaching::showJoinDialog(const QString& address, const QString& name)
{
    auto* dialog = new JoinDialog(address, name, m_pages.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this,
        [this, dialog] { m_studentSession->join(dialog->endpoint(), dialog->name()); });
    dialog->open();
}

void Teaching::openTask(const QString& lab, const QString& timing, int step, const lab::SavedRun& run, quint64 incident)
{
    for (auto* dialog : m_pages.window()->findChildren<LabConsentDialog*>())
        dialog->reject(); // it may refer to files that have since been replaced
    if (incident != 0)
        return m_labs.open(lab, {.timing = timing, .seed = incident});
    const auto known = m_labs.list().find(lab);
    if (!known || !run.steps.empty())
        return m_labs.open(
            lab, {.timing = QString::fromStdString(run.timing), .resume = SavedRuns::withEdits(lab, run)});
    const auto machine = makeMachineHost();
    const auto exercise = lab::loadExercise(machine->host().disk(), known->folder.toStdString(),
        known->timings.contains(timing) ? timing.toStdString() : std::string(), 0, lab::LabPart::Short);
    if (!exercise)
        return m_labs.open(lab, {.timing = timing}); // which reports the error
    std::vector<std::string> steps;
    std::ranges::transform(exercise->steps, std::back_inserter(steps), &lab::Step::id);
    m_labs.open(lab,
        {.timing = QString::fromStdString(exercise->timing),
            .resume = lab::preparedRun(steps, step, exercise->timing),
            .part = exercise->part});
}

} // namespace halab::app
