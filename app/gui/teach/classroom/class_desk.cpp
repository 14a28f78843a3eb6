#include "gui/teach/classroom/class_desk.h"

#include "base/hash.h"
#include "classroom/results.h"
#include "common/page_folder.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/teach/classroom/class_copy.h"
#include "gui/teach/classroom/class_papers.h"
#include "gui/teach/classroom/class_workbook.h"
#include "gui/teach/classroom/lab_parcel.h"

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr int lookEveryMs = 250, quietMax = 4, copyEveryMs = 5000;

} // namespace

ClassDesk::ClassDesk(QObject* parent)
    : QObject(parent)
{
    m_look.setInterval(lookEveryMs);
    connect(&m_look, &QTimer::timeout, this, &ClassDesk::look);
}

ClassDesk::~ClassDesk()
{
    if (m_room)
        ClassCopy::remove();
}

Status ClassDesk::open(
    const SocketAddress& address, const classroom::Task& task, const std::string& labFolder, const std::string& parcel)
{
    close();
    auto machine = makeMachineHost();
    m_plan = DayPlan::load(QDate::currentDate());
    auto room = classroom::Classroom::open(machine->host(), address, {});
    HALAB_TRY(room);
    m_machine = std::move(machine);
    m_room = std::move(*room);
    m_copyHeld = ClassCopy::hold();
    findPage();
    roster().setTask(begin(task, labFolder, parcel));
    m_shown = m_seen = m_saved = m_copied = 0;
    m_sinceCopy.start();
    m_look.start();
    Q_EMIT opened();
    Q_EMIT changed();
    return {};
}

void ClassDesk::close()
{
    if (!m_room)
        return;
    m_look.stop();
    m_room.reset();
    m_machine.reset();
    ClassCopy::remove();
    m_copyHeld.reset();
    Q_EMIT closed();
}

classroom::Task ClassDesk::begin(const classroom::Task& task, const std::string& labFolder, const std::string& parcel)
{
    m_lesson = readLesson(labFolder, task.timing);
    m_lesson.id = shownLine(task.lab);
    m_lessons.put(m_lesson);
    m_hasLabChanged = false;
    if (!task.lab.empty())
        m_plan.begin(QString::fromStdString(task.lab), m_lesson.minutes, QDateTime::currentDateTime());
    if (DayPlan::isKept())
        m_plan.save();
    auto sent = m_room->withLab(task, parcel);
    sent.course = m_plan.course.toStdString();
    return sent;
}

void ClassDesk::lookAtLab()
{
    if (isOpen() && roster().task().isOwn && !roster().task().digest.empty())
        m_hasLabChanged = sha256Hex(parcelOf(m_lesson.folder).bytes) != roster().task().digest;
}

void ClassDesk::findPage() { m_room->setPage(app::findPage().value_or(std::string())); }

void ClassDesk::setPlan(const DayPlan& plan)
{
    m_plan = plan;
    m_plan.save();
    if (isOpen())
        roster().nameCourse(m_plan.course.toStdString());
    Q_EMIT planChanged();
}

void ClassDesk::beginBreak()
{
    auto plan = m_plan;
    plan.beginNext(QDateTime::currentDateTime());
    setPlan(plan);
}

void ClassDesk::goOnWith(const classroom::KeptClass& before)
{
    roster().goOnWith(before);
    if (const auto task = roster().task();
        task.isOwn && task.lab == before.task.lab && task.digest != before.task.digest)
        roster().setTask(task); // the lab was modified in the meantime
    Q_EMIT changed();
}

void ClassDesk::goOn(const classroom::Task& task, const std::string& labFolder, const std::string& parcel)
{
    roster().setTask(begin(task, labFolder, parcel));
    Q_EMIT lessonChanged();
    Q_EMIT planChanged();
    Q_EMIT changed();
}

void ClassDesk::keepCopy()
{
    if (roster().changes() == m_copied || !m_sinceCopy.hasExpired(copyEveryMs))
        return;
    m_copied = roster().changes();
    m_sinceCopy.restart();
    const auto saved = ClassCopy::save(classroom::keptClassOf(roster(), now()));
    if (std::exchange(m_isCopySaved, saved.has_value()) && !saved)
        Q_EMIT copyFailed(saved.error());
}

void ClassDesk::look()
{
    keepCopy();
    const auto changes = roster().changes(), pictures = roster().pictures();
    if (changes == m_shown && pictures == m_seen && ++m_quiet < quietMax)
        return;
    m_shown = changes;
    m_seen = pictures;
    m_quiet = 0;
    Q_EMIT changed();
}

bool ClassDesk::isUnsaved() const { return isOpen() && !roster().seats().empty() && roster().changes() != m_saved; }

Status ClassDesk::save(const QString& path)
{
    const bool isCsv = path.endsWith(QStringLiteral(".csv"), Qt::CaseInsensitive);
    const auto table = isCsv ? classroom::resultsOf(roster()) : classWorkbook(roster(), m_lessons);
    HALAB_TRY(m_machine->host().disk().replace(path.toStdString(), table));
    m_saved = roster().changes();
    return {};
}

QString ClassDesk::url() const
{
    return m_room->hasPage() ? QStringLiteral("http://") + shownLine(address().toString()) : QString();
}

Status ClassDesk::savePapers(const QString& folder)
{
    return app::savePapers(m_machine->host().disk(), folder.toStdString(), roster(), m_lessons);
}

QList<InterfaceAddress> addressesForOthers()
{
    const auto machine = makeMachineHost();
    auto interfaces = machine->host().network().interfaces();
    std::ranges::stable_sort(interfaces, [](const InterfaceAddress& a, const InterfaceAddress& b) {
        const auto rank = [](const InterfaceAddress& one) {
            return (one.isDefault ? 0 : 2) + (one.address.isV4() ? 0 : 1);
        };
        return rank(a) < rank(b);
    });
    QList<InterfaceAddress> addresses;
    for (const auto& one : interfaces) {
        const bool isLinkLocal = one.address.toString().starts_with("fe80:");
        const bool isKnown = std::ranges::find(addresses, one.address, &InterfaceAddress::address) != addresses.end();
        if (!one.address.isLoopback() && !one.address.isUnspecified() && !isLinkLocal && !isKnown)
            addresses.append(one);
    }
    return addresses;
}

} // namespace halab::app
