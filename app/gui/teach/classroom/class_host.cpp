#include "gui/teach/classroom/class_host.h"

#include "base/hash.h"
#include "classroom/results.h"
#include "classroom/vote_page.h"
#include "common/output/output_file.h"
#include "common/page_folder.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/teach/classroom/class_documents.h"
#include "gui/teach/classroom/class_lab_package.h"
#include "gui/teach/classroom/class_workbook.h"

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr int rosterPollIntervalMs = 250, idlePollsMax = 4;
constexpr int farewellMs = 3000; ///< A phone asks every second.

} // namespace

ClassHost::ClassHost(QObject* parent)
    : QObject(parent)
    , m_failures([this](const Error& error) { Q_EMIT draftFailed(error); })
{
    m_pollTimer.setInterval(rosterPollIntervalMs);
    connect(&m_pollTimer, &QTimer::timeout, this, &ClassHost::poll);
    m_farewellTimer.setSingleShot(true);
    connect(&m_farewellTimer, &QTimer::timeout, this, &ClassHost::stopClosedServer);
}

Status ClassHost::open(const SocketAddress& address, const classroom::ClassTask& task, const std::string& labFolder,
    const std::string& bundle)
{
    close();
    stopClosedServer(); // it has the port
    auto machine = makeMachineHost();
    m_plan = DayPlan::load(QDate::currentDate());
    auto server = classroom::Classroom::open(machine->host(), address, {});
    HALAB_TRY(server);
    m_machine = std::move(machine);
    m_classroom = std::move(*server);
    m_classroom->setStoreHandler([this] { writeDraft(); });
    m_draft = std::make_shared<DraftFile>(DraftFile::Kind::Class);
    m_failures.check({}); // each class reports its own failure
    m_context = {.address = m_classroom->address()};
    locateWebBuild();
    roster().setTask(beginTask(task, labFolder, bundle));
    m_notifiedChanges = m_notifiedViewUpdates = m_savedChanges = m_draftedChanges = 0;
    m_pollTimer.start();
    Q_EMIT opened();
    Q_EMIT changed();
    return {};
}

void ClassHost::close()
{
    if (!m_classroom)
        return;
    m_pollTimer.stop();
    roster().showToAudience({.hasTalkEnded = true});
    const bool hasPhones = roster().audience().phoneCount() > 0;
    m_closedClass = {std::move(m_machine), std::move(m_classroom)};
    if (hasPhones)
        m_farewellTimer.start(farewellMs);
    else
        stopClosedServer();
    std::exchange(m_draft, nullptr)->remove();
    Q_EMIT closed();
}

void ClassHost::stopClosedServer()
{
    m_closedClass.second.reset();
    m_closedClass.first.reset();
}

classroom::ClassTask ClassHost::beginTask(
    const classroom::ClassTask& task, const std::string& labFolder, const std::string& bundle)
{
    m_lesson = readLesson(labFolder, task.timing, task.incident, lab::LabPart::Short);
    m_lesson.id = sanitizeLine(task.lab);
    m_lessons.pin(m_lesson);
    m_hasLabChanged = false;
    if (!task.lab.empty())
        m_plan.begin(QString::fromStdString(task.labId()), m_lesson.minutes, QDateTime::currentDateTime());
    if (DayPlan::hasSavedPlan())
        m_plan.save();
    auto sent = m_classroom->offerLab(task, bundle);
    sent.course = m_plan.course.toStdString();
    return sent;
}

void ClassHost::checkLabChanged()
{
    if (isOpen() && roster().task().isTeachersOwnLab && !roster().task().labDigest.empty())
        m_hasLabChanged = sha256Hex(packLabForClass(m_lesson.folder).bytes) != roster().task().labDigest;
}

void ClassHost::locateWebBuild() { setWebAppFolder(app::findWebBuild().value_or(std::string())); }

void ClassHost::setPlan(const DayPlan& plan)
{
    m_plan = plan;
    m_plan.save();
    if (isOpen())
        roster().setCourseName(m_plan.course.toStdString());
    Q_EMIT planChanged();
}

void ClassHost::beginBreak()
{
    auto plan = m_plan;
    plan.beginNext(QDateTime::currentDateTime());
    setPlan(plan);
}

void ClassHost::restore(const InterruptedClass& interrupted)
{
    roster().restore(interrupted.saved);
    m_draft = interrupted.draft;
    m_context.talkPosition = interrupted.context.talkPosition;
    const auto& savedTask = interrupted.saved.task;
    if (const auto task = roster().task();
        task.isTeachersOwnLab && task.lab == savedTask.lab && task.labDigest != savedTask.labDigest)
        roster().setTask(task); // the lab was modified in the meantime
    Q_EMIT changed();
}

void ClassHost::switchExercise(
    const classroom::ClassTask& task, const std::string& labFolder, const std::string& bundle)
{
    roster().setTask(beginTask(task, labFolder, bundle));
    Q_EMIT lessonChanged();
    Q_EMIT planChanged();
    Q_EMIT changed();
}

void ClassHost::setTalkPosition(const QCborMap& position)
{
    m_context.talkPosition = position;
    writeDraft();
}

void ClassHost::writeDraft()
{
    if (!isOpen() || (roster().revision() == m_draftedChanges && m_context == m_draftedContext))
        return;
    if (hasResults())
        m_failures.check(m_draft->write(makeClassRecord(classroom::serializeClass(roster(), now()), m_context)));
    else
        m_draft->remove(); // the teacher may have removed the last seat
    if (m_failures.isFailing()) // the next poll tries again
        return;
    m_draftedChanges = roster().revision();
    m_draftedContext = m_context;
}

void ClassHost::poll()
{
    writeDraft();
    const auto changes = roster().revision(), viewUpdates = roster().previewRevision();
    if (changes == m_notifiedChanges && viewUpdates == m_notifiedViewUpdates && ++m_idlePolls < idlePollsMax)
        return;
    m_notifiedChanges = changes;
    m_notifiedViewUpdates = viewUpdates;
    m_idlePolls = 0;
    Q_EMIT changed();
}

bool ClassHost::hasResults() const { return !roster().seats().empty() || roster().audience().hasVotes(); }

bool ClassHost::hasUnsavedResults() const { return isOpen() && hasResults() && roster().revision() != m_savedChanges; }

Status ClassHost::save(const QString& path)
{
    const bool isCsv = path.endsWith(QStringLiteral(".csv"), Qt::CaseInsensitive);
    const auto table = isCsv ? classroom::formatResultsCsv(roster()) : classWorkbook(roster(), m_lessons);
    HALAB_TRY(writeOutputFile(
        path.toStdString(), isCsv ? OutputKind::ResultsCsv : OutputKind::Workbook, table, m_savedTable));
    m_savedTable = table;
    m_savedChanges = roster().revision();
    return {};
}

QString ClassHost::url() const { return QStringLiteral("http://") + sanitizeLine(address().toString()); }

QString ClassHost::voteUrl() const { return servesWebApp() ? url() + QLatin1String(classroom::votePagePath) : url(); }

Status ClassHost::saveClassDocuments(const QString& folder)
{
    return app::writeClassDocuments(folder.toStdString(), roster(), m_lessons);
}

QList<InterfaceAddress> externallyReachableAddresses()
{
    const auto machine = makeMachineHost();
    auto interfaces = machine->host().network().interfaces();
    std::ranges::stable_sort(interfaces, [](const InterfaceAddress& a, const InterfaceAddress& b) {
        const auto rank = [](const InterfaceAddress& candidate) {
            return (candidate.isDefault ? 0 : 2) + (candidate.address.isV4() ? 0 : 1);
        };
        return rank(a) < rank(b);
    });
    QList<InterfaceAddress> addresses;
    for (const auto& candidate : interfaces) {
        const bool isLinkLocal = candidate.address.toString().starts_with("fe80:");
        const bool isKnown = std::ranges::contains(addresses, candidate.address, &InterfaceAddress::address);
        if (!candidate.address.isLoopback() && !candidate.address.isUnspecified() && !isLinkLocal && !isKnown)
            addresses.append(candidate);
    }
    return addresses;
}

} // namespace halab::app
