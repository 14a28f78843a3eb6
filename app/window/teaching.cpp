#include "window/teaching.h"

#include "classroom/class_copy.h"
#include "classroom/class_desk.h"
#include "classroom/class_page.h"
#include "classroom/class_seat.h"
#include "classroom/join_dialog.h"
#include "classroom/open_class_dialog.h"
#include "course/saved_runs.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "link/lab_controller.h"
#include "panes/rewind.h"
#include "present/notes_view.h"
#include "present/prepared.h"
#include "present/presenter.h"
#include "present/projector_view.h"
#include "present/stage.h"
#include "widgets/message.h"
#include "widgets/shown_text.h"
#include "window/cluster_tools.h"
#include "window/course_day.h"
#include "window/home_page.h"
#include "window/lab_opener.h"
#include "window/lab_page.h"
#include "window/window_pages.h"

#include <QDateTime>
#include <QMap>
#include <QMenu>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

/// How many of the class have given which answer to a question of a lab.
QMap<QString, int> votesOf(const classroom::Roster& roster, const QString& lab, const QString& question)
{
    QMap<QString, int> votes;
    for (const auto& [number, seat] : roster.seats()) {
        const auto given = seat.progress.answers.find(question.toStdString());
        if (seat.progress.lab == lab.toStdString() && given != seat.progress.answers.end())
            ++votes[shownLine(given->second.value)];
    }
    return votes;
}

} // namespace

Teaching::Teaching(LabController& controller, WindowPages& pages, LabOpener& labs)
    : QObject(&pages)
    , m_controller(controller)
    , m_pages(pages)
    , m_labs(labs)
    , m_seat(new ClassSeat(controller, this))
    , m_day(new CourseDay(*this, pages))
{
    connect(m_seat, &ClassSeat::taskWanted, this, &Teaching::openTask);
    connect(m_seat, &ClassSeat::ended, this,
        [this](const QString& why) { tell(m_pages.window(), tr("You are no longer in the class: %1").arg(why)); });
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
    m_stage->presenter().setVotes([this](const QString& lab, const QString& question) {
        return m_desk && m_desk->isOpen() ? votesOf(m_desk->roster(), lab, question) : QMap<QString, int>();
    });
    connect(m_stage, &Stage::stepWanted, m_pages.lab(), &LabPage::startAt);
    connect(m_stage, &Stage::themeWanted, this, toggleTheme);
    connect(m_stage, &Stage::ended, this, [this] {
        std::exchange(m_stage, nullptr)->deleteLater();
        m_pages.window()->activateWindow();
    });
}

/// At once: its windows listen to the lab, and would stay.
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
    const auto before = ClassCopy::load(fromUnixMilliseconds(QDateTime::currentMSecsSinceEpoch()));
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

/// The open one, the next one of the plan, or the next one of the course.
LabInfo Teaching::firstExercise() const
{
    if (m_pages.isInLab() && !m_pages.lab()->cluster()->isCluster())
        return readLab(QString::fromStdString(m_controller.options().labFolder));
    const auto plan = DayPlan::load(QDate::currentDate());
    for (const auto& item : plan.items().mid(plan.next()))
        if (const auto lab = std::ranges::find(m_labs.labs(), item.lab, &LabInfo::id); lab != m_labs.labs().end())
            return *lab;
    return m_labs.next().value_or(m_labs.labs().value(0));
}

void Teaching::askForAddress(const std::optional<classroom::KeptClass>& before)
{
    const bool isExercise = m_pages.isInLab() && !m_pages.lab()->cluster()->isCluster();
    auto lab = firstExercise();
    auto timing = isExercise ? QString::fromStdString(m_controller.options().timing) : m_pages.home()->timing();
    const auto& labs = m_labs.labs();
    if (const auto known =
            before ? std::ranges::find(labs, QString::fromStdString(before->task.lab), &LabInfo::id) : labs.end();
        known != labs.end()) {
        lab = *known;
        timing = QString::fromStdString(before->task.timing);
    }
    auto* question = new OpenClassDialog(lab.title, addressesForOthers(), m_pages.window());
    question->setAttribute(Qt::WA_DeleteOnClose);
    connect(question, &OpenClassDialog::openWanted, this, [this, question, lab, timing, before] {
        if (!m_desk)
            makePage();
        const classroom::Task task{.lab = lab.id.toStdString(), .timing = timing.toStdString(), .step = 0};
        if (const auto opened = m_desk->open(question->address(), task, lab.folder.toStdString()); !opened)
            return question->showFault(shownText(opened.error().message));
        if (before)
            m_desk->goOnWith(*before);
        question->accept();
        showClass();
    });
    question->open();
}

void Teaching::makePage()
{
    m_desk = new ClassDesk(this);
    m_desk->setCourse(m_labs.labs());
    m_page = m_pages.addFront<ClassPage>(*m_desk);
    connect(m_page, &ClassPage::exerciseWanted, this, &Teaching::chooseExercise);
    connect(m_page, &ClassPage::nextWanted, m_day, &CourseDay::beginNext);
    connect(m_page, &ClassPage::planWanted, m_day, &CourseDay::plan);
    connect(m_page, &ClassPage::papersWanted, m_day, &CourseDay::savePapers);
    connect(m_page, &ClassPage::closeWanted, this, [this] { closeClass([this] { m_pages.goBack(); }); });
    connect(m_desk, &ClassDesk::changed, this, [this] {
        if (m_stage)
            m_stage->notes().setStatus(m_page->status());
    });
}

void Teaching::showClass()
{
    if (m_pages.currentWidget() != m_page)
        m_pages.showFront(m_page);
    m_page->focusFirst();
}

void Teaching::beginExercise(const LabInfo& lab)
{
    const auto timing = QString::fromStdString(m_desk->roster().task().timing);
    const auto& known = lab.timings.contains(timing) ? timing : lab.timings.value(0);
    m_desk->goOn({.lab = lab.id.toStdString(), .timing = known.toStdString()}, lab.folder.toStdString());
}

void Teaching::chooseExercise()
{
    auto* menu = new QMenu(m_pages.window());
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setObjectName(QStringLiteral("classExercises"));
    const auto now = QString::fromStdString(m_desk->roster().task().lab);
    for (const auto& lab : m_labs.labs()) {
        if (!lab.error.isEmpty())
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
    auto* question = new JoinDialog(place, m_pages.window());
    question->setAttribute(Qt::WA_DeleteOnClose);
    connect(
        question, &QDialog::accepted, this, [this, question] { m_seat->join(question->place(), question->name()); });
    question->open();
}

/// Only exercises that are installed here: a class sends their names, never a lab.
void Teaching::openTask(const QString& lab, const QString& timing, int step)
{
    const auto& labs = m_labs.labs();
    const auto known = std::ranges::find(labs, lab, &LabInfo::id);
    if (known == labs.end())
        return tell(m_pages.window(),
            tr("Your class is working on “%1”. Your version of HA Lab does not have this exercise.").arg(lab));
    if (step < 0 && SavedRuns::load(lab))
        return m_labs.resume(lab);
    const auto machine = makeMachineHost();
    const auto exercise = lab::loadExercise(machine->host().disk(), known->folder.toStdString(),
        known->timings.contains(timing) ? timing.toStdString() : std::string());
    if (!exercise)
        return m_labs.open(lab, {.timing = timing}); // which says what is wrong with it
    std::vector<std::string> steps;
    steps.reserve(exercise->steps.size());
    for (const auto& one : exercise->steps)
        steps.push_back(one.id);
    m_labs.open(lab,
        {.timing = QString::fromStdString(exercise->timing), .resume = preparedRun(steps, step, exercise->timing)});
}

} // namespace halab::app
