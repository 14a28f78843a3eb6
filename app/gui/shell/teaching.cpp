#include "gui/shell/teaching.h"

#include "classroom/code.h"
#include "gui/kit/platform/abilities.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/learn/course/lab_list.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/cluster_tools.h"
#include "gui/shell/course_day.h"
#include "gui/shell/home_page.h"
#include "gui/shell/lab_opener.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/opening_dialog.h"
#include "gui/shell/window_pages.h"
#include "gui/teach/classroom/class_copy.h"
#include "gui/teach/classroom/class_desk.h"
#include "gui/teach/classroom/class_page.h"
#include "gui/teach/classroom/class_seat.h"
#include "gui/teach/classroom/class_strip.h"
#include "gui/teach/classroom/desk_strip.h"
#include "gui/teach/classroom/join_dialog.h"
#include "gui/teach/classroom/lab_parcel.h"
#include "gui/teach/classroom/open_class_dialog.h"
#include "gui/teach/classroom/task_lab.h"
#include "gui/teach/present/notes_view.h"
#include "gui/teach/present/prepared.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_view.h"
#include "gui/teach/present/stage.h"
#include "gui/workspace/panes/rewind.h"
#include "host/world.h"
#include "lab/loading/loader.h"

#include <QDateTime>
#include <QGuiApplication>
#include <QMap>
#include <QMenu>
#include <QSettings>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

/// Counts how many students gave each answer to one question of a lab.
QMap<QString, int> votesOf(const classroom::Roster& roster, const QString& lab, const QString& question)
{
    QMap<QString, int> votes;
    for (const auto& [number, seat] : roster.seats())
        if (const auto* given = seat.answerTo(lab.toStdString(), question.toStdString()))
            ++votes[shownLine(given->value)];
    return votes;
}

// Returns the settings key for data needed to resume an interrupted class that is not in its backup: the address, and
// the folders of unlisted labs.
QString keptOfClass(const char* what) { return QStringLiteral("teaching/") + QLatin1String(what); }

LabInfo labInFolder(const LabList& list, const QString& folder)
{
    auto lab = list.inFolder(folder).value_or(readLab(folder));
    lab.id = taskNameOf(lab);
    return lab;
}

} // namespace

Teaching::Teaching(LabController& controller, WindowPages& pages, LabOpener& labs)
    : QObject(&pages)
    , m_controller(controller)
    , m_pages(pages)
    , m_labs(labs)
    , m_seat(new ClassSeat(controller, labs.list(), this))
    , m_day(new CourseDay(*this, pages))
{
    connect(m_seat, &ClassSeat::taskWanted, this, &Teaching::openTask);
    connect(m_seat, &ClassSeat::ended, this,
        [this](const QString& why) { tell(m_pages.window(), tr("You are no longer in the class: %1").arg(why)); });
    connect(m_seat, &ClassSeat::replacing, this, [this] {
        if (!can(Ability::Sockets))
            return;
        while (m_pages.isFront()) // otherwise "Start over" would run files that the student has not consented to
            m_pages.goBack();
        m_pages.lab()->cluster()->letGo();
        m_labs.goHome();
    });
    connect(&labs.list(), &LabList::changed, this, &Teaching::lookAtLabs);
    // the teacher may be returning from an editor
    connect(qGuiApp, &QGuiApplication::applicationStateChanged, this, &Teaching::lookAtLabs);
}

QList<QWidget*> Teaching::makeStrips(QWidget* parent)
{
    auto* seat = new ClassStrip(*m_seat, parent);
    connect(seat, &ClassStrip::nameWanted, this, [this] { joinClass(); });
    connect(seat, &ClassStrip::seatWanted, this, [this] { askForSeat(m_seat->kept().place, {}); });
    m_strip = new DeskStrip(parent);
    connect(m_strip, &DeskStrip::classWanted, this,
        [this] { m_desk && m_desk->isOpen() ? showClass() : askForAddress(ClassCopy::interrupted()); });
    connect(m_strip, &DeskStrip::discardWanted, this, [this] {
        ask(m_pages.window(), tr("Discard the interrupted class?"), tr("This deletes its seats and results."),
            tr("Discard the class"), [this] {
                if (ClassCopy::interrupted()) // otherwise another window has resumed it
                    ClassCopy::remove();
                showStrip();
            });
    });
    connect(&m_pages, &WindowPages::currentChanged, m_strip, [this] { showStrip(); });
    showStrip();
    return {seat, m_strip};
}

void Teaching::showStrip()
{
    const bool isOpen = m_desk && m_desk->isOpen();
    if (!m_strip)
        return;
    if (isOpen && m_pages.currentWidget() != m_page)
        return m_strip->showOpen(m_page->status());
    const bool isAtHome = m_pages.currentWidget() == m_pages.home() && can(Ability::Sockets);
    if (const auto before = isAtHome ? ClassCopy::interrupted() : std::nullopt)
        return m_strip->showInterrupted(*before);
    m_strip->hide();
}

Teaching::~Teaching() { endPresentation(); }

void Teaching::present()
{
    if (m_stage)
        return m_stage->raise();
    if (m_page && m_pages.currentWidget() == m_page)
        return m_page->toggleWall();
    if (!m_pages.isInLab() || !m_controller.isOpen())
        return tell(m_pages.window(), tr("First open the exercise that you want to present."));
    m_stage = new Stage(m_controller, *m_pages.window());
    m_stage->projector().setHistory(&m_pages.lab()->rewind()->stateHistory());
    m_stage->presenter().setVotes([this](const QString& /*id*/, const QString& question) {
        if (!m_desk || !m_desk->isOpen())
            return QMap<QString, int>();
        const auto lab = labInFolder(m_labs.list(), QString::fromStdString(m_controller.options().labFolder));
        return votesOf(m_desk->roster(), lab.id, question);
    });
    m_pages.lab()->notePresented();
    connect(&m_controller, &LabController::snapshotChanged, m_stage, [this] { m_pages.lab()->notePresented(); });
    connect(m_stage, &Stage::stepWanted, m_pages.lab(), &LabPage::startAt);
    connect(m_stage, &Stage::themeWanted, this, toggleTheme);
    connect(m_stage, &Stage::ended, this, [this] {
        std::exchange(m_stage, nullptr)->deleteLater();
        m_pages.window()->activateWindow();
    });
}

/// Deletes the stage immediately: its windows are connected to the lab and would otherwise stay open.
void Teaching::endPresentation()
{
    delete std::exchange(m_stage, nullptr);
    if (m_page)
        m_page->closeWall();
}

void Teaching::openClass()
{
    if (m_desk && m_desk->isOpen())
        return showClass();
    const auto before = ClassCopy::interrupted();
    if (!before)
        return askForAddress({});
    const auto at = QDateTime::fromMSecsSinceEpoch(unixMilliseconds(before->at)).toString(QStringLiteral("HH:mm"));
    askWhich(m_pages.window(), tr("Continue the class of %1?").arg(at),
        tr("HA Lab ended while this class was open. Its seats, points and results are still there. Students: %1")
            .arg(before->seats.size()),
        {{QStringLiteral("yes"), tr("Continue the class"), [this, before] { askForAddress(before); }},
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
    return m_labs.next().value_or(m_labs.labs().value(0));
}

QList<LabInfo> Teaching::exercises() const
{
    auto all = m_labs.labs();
    auto folders = QSettings().value(keptOfClass("folders")).toStringList();
    if (m_labs.isLabOpen() && !m_pages.lab()->cluster()->isCluster())
        folders.prepend(QString::fromStdString(m_controller.options().labFolder));
    for (const auto& folder : std::as_const(folders))
        if (const auto lab = labInFolder(m_labs.list(), folder); std::ranges::count(all, lab.id, &LabInfo::id) == 0)
            all << lab;
    return all;
}

/// Built-in labs are bundled too, for students whose HA Lab lacks them.
void Teaching::prepare(const LabInfo& lab, const QString& timing, const Ready& then)
{
    if (!lab.error.isEmpty())
        return tell(m_pages.window(), tr("“%1” cannot be opened.").arg(lab.title) + QStringLiteral("\n\n") + lab.error);
    const classroom::Task task{.lab = taskNameOf(lab).toStdString(),
        .timing = (lab.timings.contains(timing) ? timing : lab.timings.value(0)).toStdString(),
        .isOwn = !lab.isOfCourse()};
    const auto go = [this, lab, task, then](const std::string& parcel) {
        auto folders = QSettings().value(keptOfClass("folders")).toStringList();
        if (lab.origin == LabInfo::Origin::Elsewhere && !folders.contains(lab.folder))
            QSettings().setValue(keptOfClass("folders"), folders << lab.folder);
        then(task, parcel);
        lookAtLabs();
    };
    const auto parcel = parcelOf(lab.folder);
    if (parcel.objection.isEmpty() || !task.isOwn)
        return go(parcel.objection.isEmpty() ? parcel.bytes : std::string());
    QList<Way> ways{{QStringLiteral("withoutSending"), tr("Open without sending"), [go] { go({}); }}};
    if (!parcel.bytes.empty())
        ways.append({QStringLiteral("sendAnyway"), tr("Send it anyway"), [go, parcel] { go(parcel.bytes); }});
    askWhich(m_pages.window(),
        (parcel.bytes.empty() ? tr("“%1” cannot be sent to the students") : tr("Send “%1” to the students?"))
            .arg(lab.title),
        parcel.objection + QStringLiteral("\n\n") +
            tr("If it is not sent, only students who have its folder can open it."),
        ways, tr("Cancel"));
}

void Teaching::askForAddress(const std::optional<classroom::KeptClass>& before)
{
    if (!ClassCopy::interrupted())
        QSettings().remove(keptOfClass(""));
    const bool isExercise = m_pages.isInLab() && !m_pages.lab()->cluster()->isCluster();
    auto lab = firstExercise();
    auto timing = isExercise ? QString::fromStdString(m_controller.options().timing) : m_pages.home()->timing();
    const auto labs = exercises();
    if (const auto known =
            before ? std::ranges::find(labs, QString::fromStdString(before->task.lab), &LabInfo::id) : labs.end();
        known != labs.end() && known->isExercise()) {
        lab = *known;
        timing = QString::fromStdString(before->task.timing);
    }
    prepare(lab, timing, [this, lab, before](const classroom::Task& task, const std::string& parcel) {
        auto* question = new OpenClassDialog(lab.title, addressesForOthers(), m_pages.window());
        question->setAttribute(Qt::WA_DeleteOnClose);
        const auto ip = IpAddress::parse(QSettings().value(keptOfClass("address")).toString().toStdString());
        if (before && ip)
            question->propose({*ip, static_cast<std::uint16_t>(QSettings().value(keptOfClass("port")).toUInt())});
        connect(question, &OpenClassDialog::openWanted, this, [=, this] {
            if (!m_desk)
                makePage();
            m_desk->setCourse(exercises());
            if (const auto opened = m_desk->open(question->address(), task, lab.folder.toStdString(), parcel); !opened)
                return question->showFault(shownText(opened.error().message));
            QSettings().setValue(keptOfClass("address"), QString::fromStdString(m_desk->address().ip.toString()));
            QSettings().setValue(keptOfClass("port"), int(m_desk->address().port));
            if (before)
                m_desk->goOnWith(*before);
            question->accept();
            showClass();
        });
        question->open();
    });
}

void Teaching::makePage()
{
    m_desk = new ClassDesk(this);
    m_page = m_pages.addFront<ClassPage>(*m_desk);
    connect(m_page, &ClassPage::exerciseWanted, this, &Teaching::chooseExercise);
    connect(m_page, &ClassPage::sendingWanted, this, &Teaching::sendAgain);
    connect(m_page, &ClassPage::nextWanted, m_day, &CourseDay::beginNext);
    connect(m_page, &ClassPage::planWanted, m_day, &CourseDay::plan);
    connect(m_page, &ClassPage::papersWanted, m_day, &CourseDay::savePapers);
    connect(m_page, &ClassPage::closeWanted, this, [this] { closeClass([this] { m_pages.goBack(); }); });
    connect(m_desk, &ClassDesk::changed, this, [this] {
        if (m_stage)
            m_stage->notes().setStatus(m_page->status());
        showStrip();
    });
}

void Teaching::showClass()
{
    if (m_pages.currentWidget() != m_page)
        m_pages.showFront(m_page);
    lookAtLabs();
    m_page->focusFirst();
}

void Teaching::lookAtLabs()
{
    if (!m_desk || !m_desk->isOpen())
        return;
    m_desk->setCourse(exercises());
    m_desk->lookAtLab();
}

void Teaching::beginExercise(const LabInfo& lab)
{
    prepare(lab, QString::fromStdString(m_desk->roster().task().timing),
        [this, lab](const classroom::Task& task, const std::string& parcel) {
            if (m_desk->isOpen())
                m_desk->goOn(task, lab.folder.toStdString(), parcel);
        });
}

void Teaching::sendAgain()
{
    m_labs.list().refresh();
    const auto lab = labInFolder(m_labs.list(), m_desk->lesson().folder);
    ask(m_pages.window(), tr("Send “%1” again?").arg(lab.title),
        tr("The exercise starts again in every student's window. The results so far are kept."), tr("Send it again"),
        [this, lab] { beginExercise(lab); });
}

void Teaching::chooseExercise()
{
    auto* menu = new QMenu(m_pages.window());
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setObjectName(QStringLiteral("classExercises"));
    const auto now = QString::fromStdString(m_desk->roster().task().lab);
    for (const auto& lab : exercises()) {
        if (!lab.isExercise())
            continue;
        auto* entry = menu->addAction(shownName(lab.title), this, [this, lab] {
            ask(m_pages.window(), tr("Open “%1” for the whole class?").arg(lab.title),
                tr("This exercise replaces the current one in every student's window. The results so far are kept."),
                tr("Open exercise"), [this, lab] { beginExercise(lab); });
        });
        entry->setCheckable(true);
        entry->setChecked(lab.id == now);
    }
    const auto* button = m_page->findChild<QWidget*>(QStringLiteral("nextExercise"));
    menu->popup(button->mapToGlobal(button->rect().bottomLeft()));
}

bool Teaching::isUnsaved() const { return m_desk && m_desk->isUnsaved(); }

void Teaching::closeClass(const std::function<void()>& then)
{
    const auto close = [this, then] {
        m_desk->close();
        then();
    };
    if (!isUnsaved())
        return close();
    ask(m_pages.window(), tr("Close the class?"),
        tr("This deletes all results that you have not saved. To keep them, click “Save…” first."), tr("Close class"),
        close);
}

void Teaching::joinClass(const QString& place)
{
    const auto kept = m_seat->kept();
    const auto where = classroom::placeOf(place.toStdString());
    const bool isKnown = where && where->toString() == kept.place.toStdString() && !m_seat->isIn();
    if (isKnown && kept.isOfTab())
        m_seat->rejoin(true);
    else if (!isKnown || !kept.isFresh(QDateTime::currentDateTime()))
        askForSeat(place.isEmpty() ? kept.place : place, kept.name);
}

void Teaching::askForSeat(const QString& place, const QString& name)
{
    auto* question = new JoinDialog(place, name, m_pages.window());
    question->setAttribute(Qt::WA_DeleteOnClose);
    connect(
        question, &QDialog::accepted, this, [this, question] { m_seat->join(question->place(), question->name()); });
    question->open();
}

void Teaching::openTask(const QString& lab, const QString& timing, int step, const lab::SavedRun& run)
{
    for (auto* question : m_pages.window()->findChildren<OpeningDialog*>())
        question->reject(); // it may refer to files that have since been replaced
    const auto known = m_labs.list().find(lab);
    if (!known || !run.steps.empty())
        return m_labs.open(lab, {.timing = QString::fromStdString(run.timing), .resume = run});
    const auto machine = makeMachineHost();
    const auto exercise = lab::loadExercise(machine->host().disk(), known->folder.toStdString(),
        known->timings.contains(timing) ? timing.toStdString() : std::string());
    if (!exercise)
        return m_labs.open(lab, {.timing = timing}); // which reports the error
    std::vector<std::string> steps;
    steps.reserve(exercise->steps.size());
    for (const auto& one : exercise->steps)
        steps.push_back(one.id);
    m_labs.open(lab,
        {.timing = QString::fromStdString(exercise->timing), .resume = preparedRun(steps, step, exercise->timing)});
}

} // namespace halab::app
