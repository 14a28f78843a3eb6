#include "gui/shell/history/tab_session_store.h"

#include "common/drafts/cluster_record.h"
#include "common/labs/temporary_lab_folder.h"
#include "common/progress/saved_runs.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/history/tab_record.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/window_pages.h"
#include "gui/workspace/runs/branch_controller.h"
#include "host/world.h"
#include "lab/journal/journal.h"
#include "lab/loading/lab_bundle.h"

#include <QTimer>

#include <utility>

namespace halab::app {

namespace {

/// How often the session is saved to the browser tab's storage. Saving is periodic because a tab can be killed without
/// warning, for example on a phone.
constexpr int autosaveIntervalMs = 2000;

// Field names of the stored records. A missing field, as in a record of another version, reads as empty.
constexpr QLatin1String runField{"run"}, privateRunField{"privateRun"},
    isFinishedField{"isFinished"}; // exercise record
// The journal of a finished exercise, the position of its result, and the release that can replay it.
constexpr QLatin1String journalField{"journal"}, resultTimeField{"resultAt"}, releaseField{"release"};
constexpr QLatin1String idField{"id"}, filesField{"files"}; // record of the dropped lab
constexpr QLatin1String editsField = cluster_record::editsField, isUnsavedField = cluster_record::isUnsavedField;

QString labStorageKey(const QString& labId) { return QStringLiteral("lab/") + labId; }

QString serializeRun(const lab::SavedRun& saved) { return QString::fromStdString(toJson(saved)); }

lab::SavedRun savedRunIn(const QCborMap& record)
{
    const auto run = lab::parseSavedRun(record.value(runField).toString().toStdString()).value_or(lab::SavedRun());
    return lab::journal::withPrivateEdits(run, record.value(privateRunField).toString().toStdString());
}

/// Returns the options for resuming a lab from the progress stored in this browser tab. If the tab has no finished
/// steps and no edits, uses the saved progress that all tabs share.
LabOpener::OpenOptions resumeOptionsFor(const QString& labId, const QString& timing)
{
    const auto record = readTabRecord(labStorageKey(labId));
    auto saved = savedRunIn(record);
    const auto shared = SavedRuns::load(labId);
    const bool isEmpty = saved.steps.empty() && record.value(editsField).toMap().isEmpty();
    // Edits alone may belong to another incident, which has another seed.
    if (isEmpty && shared && (!shared->steps.empty() || saved.seed == 0 || shared->seed == saved.seed))
        saved = *shared;
    else if (isEmpty && !timing.isEmpty() && timing.toStdString() != saved.timing)
        saved = {};
    return {.timing = saved.timing.empty() ? timing : QString::fromStdString(saved.timing), .resume = saved};
}

} // namespace

TabSessionStore::TabSessionStore(LabController& controller, WindowPages& pages, LabOpener& labs)
    : QObject(&pages)
    , m_controller(controller)
    , m_pages(pages)
    , m_labs(labs)
    , m_cluster(controller, *pages.lab())
{
    connect(&controller, &LabController::opened, this, [this] {
        if (++m_runCount > 1) // the lab was restarted in the meantime
            m_restoreState = RestoreState::None;
    });
    connect(&controller, &LabController::labModified, this, [this] {
        m_cluster.clear();
        fetchClusterState();
    });
    connect(&controller, &LabController::snapshotChanged, this, [this](const lab::SnapshotPtr& snapshot) {
        const auto& guide = snapshot->guide;
        if (m_cluster.nodeCount() != qsizetype(snapshot->nodes.size()))
            fetchClusterState();
        if (m_noticeStep && m_noticeStep != guide.currentStep) {
            m_noticeStep.reset();
            Q_EMIT noticeOutdated();
        }
        if (!std::exchange(m_wasFinished, guide.finished) && guide.finished && m_restoreState == RestoreState::None)
            storeFinishedRun();
        if (m_restoreState == RestoreState::Pending && (guide.isCluster || (guide.ready && !guide.isCatchingUp())))
            restoreEdits(guide);
    });
    auto* timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, [this] {
        save();
        fetchClusterState(); // not every change emits a signal
    });
    timer->start(autosaveIntervalMs);
}

void TabSessionStore::begin(const QString& labId, const PageLocation& location, lab::SessionOptions& options)
{
    const bool isCluster = location.page == PageLocation::cluster;
    m_labId = labId;
    m_key = isCluster ? location.page : labStorageKey(labId);
    const bool isReopened = std::exchange(m_reopeningKey, {}) == m_key;
    m_cluster.clear();
    m_runCount = 0;
    m_wasFinished = false;
    m_noticeStep.reset();
    m_restoreState = RestoreState::None;
    if (!location.link.isEmpty())
        return m_key.clear();
    m_hasLabFiles = location.page != PageLocation::ownLab || storeOwnLab(labId, options.labFolder);
    const auto storedRecord = readTabRecord(m_key);
    const auto run = savedRunIn(storedRecord);
    const bool hasEdits = run.hasEdits() || !storedRecord.value(editsField).toMap().isEmpty();
    const bool isSameStep = run.timing == options.timing && run.steps.size() == options.resume.steps.size();
    const bool resumes = isCluster
        ? isReopened
        : isSameStep && (isReopened || (hasEdits && !storedRecord.value(isFinishedField).toBool()));
    if (resumes && !isCluster)
        options.resume = run;
    if (resumes || isReopened)
        m_restoreState = RestoreState::Pending;
    auto fresh = options.resume;
    fresh.timing = options.timing;
    m_record = resumes ? storedRecord : QCborMap{{runField, serializeRun(fresh)}};
    m_isStored = writeTabRecord(m_key, m_record);
}

void TabSessionStore::storeFinishedRun()
{
    if (m_key.isEmpty() || !m_controller.isSimulated())
        return;
    m_controller.fetchJournal(
        this, [this, key = m_key](const lab::journal::Journal& journal, const lab::journal::JournalPosition& now) {
            if (key != m_key || !m_wasFinished)
                return;
            auto record = m_record;
            record.remove(editsField); // the journal has those that count
            record.insert(journalField, QString::fromStdString(lab::journal::toJson(journal)));
            record.insert(resultTimeField, qint64(now.at.count()));
            record.insert(releaseField, QStringLiteral(HALAB_VERSION));
            store(record);
        });
}

void TabSessionStore::replayFinishedRun()
{
    const auto journal = lab::journal::parseJournal(m_record.value(journalField).toString().toStdString());
    if (m_key.isEmpty() || !journal || m_record.value(releaseField) != QStringLiteral(HALAB_VERSION))
        return;
    const Duration resultAt{m_record.value(resultTimeField).toInteger()};
    m_controller.openReplay(*journal, lab::journal::JournalPosition::endOf(resultAt), {});
    m_controller.setPaused(false);
}

void TabSessionStore::beginUnstored()
{
    m_key.clear();
    m_restoreState = RestoreState::None;
}

bool TabSessionStore::storeOwnLab(const QString& labId, const std::string& folder)
{
    const auto machine = makeMachineHost();
    const auto bundle = lab::LabBundle::read(machine->host().disk(), folder);
    const auto bytes = bundle ? QByteArray::fromStdString(bundle->toBytes()) : QByteArray();
    return writeTabRecord(PageLocation::ownLab, {{idField, labId}, {filesField, bytes}}) && bundle;
}

bool TabSessionStore::save()
{
    const auto* page = m_pages.lab();
    const auto& snapshot = page->snapshot();
    if (!m_controller.isOpen() || m_key.isEmpty())
        return !m_labs.hasUnsavedWork();
    if (m_restoreState != RestoreState::None || !snapshot || snapshot->guide.isCatchingUp())
        return store(m_record);
    if (page->cluster()->isCluster()) {
        const auto record = m_cluster.record();
        return record && store(*record);
    }
    if (page->branching()->continuesRecording() || page->isPresented()) // played by the lab, not by the student
        return store(m_record) && !m_labs.hasUnsavedWork();
    auto record = m_record; // a finished exercise retains its last step
    const auto& guide = snapshot->guide;
    record.insert(isFinishedField, guide.finished);
    if (!guide.finished)
        record.remove(journalField);
    if (guide.ready && !guide.finished) {
        auto run = lab::captureSavedRun(guide, snapshot->timing, snapshot->seed);
        run.openEdits.clear(); // the editor restores them, together with text that has not been applied
        record.insert(runField, serializeRun(run));
        record.insert(privateRunField, QString::fromStdString(lab::journal::toPrivateJson(run)));
        record.insert(editsField, page->inspector()->configurationPage()->saveEdits());
    }
    return store(record);
}

bool TabSessionStore::store(const QCborMap& record)
{
    if (std::exchange(m_record, record) != record)
        m_isStored = writeTabRecord(m_key, record);
    return m_isStored && m_hasLabFiles;
}

void TabSessionStore::fetchClusterState()
{
    if (m_key == PageLocation::cluster)
        m_cluster.fetch();
}

void TabSessionStore::discard()
{
    if (m_key.isEmpty())
        return;
    m_record.remove(editsField);
    writeTabRecord(m_key, m_key == PageLocation::cluster ? QCborMap() : m_record);
    m_key.clear();
}

bool TabSessionStore::shouldConfirmLeave(bool includeSteps)
{
    const bool isSaved = save();
    const auto& snapshot = m_pages.lab()->snapshot();
    const bool hasBegun = includeSteps && m_controller.isOpen() && snapshot && snapshot->guide.currentStep > 0;
    return (!isSaved && (m_labs.hasUnsavedWork() || hasBegun)) ||
        readTabRecord(PageLocation::cluster).value(isUnsavedField).toBool();
}

bool TabSessionStore::hasUnsavedClosedCluster() const
{
    const bool isRunning = m_key == PageLocation::cluster && m_controller.isOpen();
    return !isRunning && m_reopeningKey != PageLocation::cluster &&
        readTabRecord(PageLocation::cluster).value(isUnsavedField).toBool();
}

bool TabSessionStore::reopen(const PageLocation& location, const QString& timing)
{
    if (location.page == PageLocation::cluster)
        return reopenCluster();
    if (location.page == PageLocation::ownLab)
        return reopenOwnLab();
    m_reopeningKey = labStorageKey(location.lab);
    m_labs.open(location.lab, resumeOptionsFor(location.lab, timing));
    return true;
}

bool TabSessionStore::reopenCluster()
{
    const auto start = ClusterCapture::clusterOf(readTabRecord(PageLocation::cluster));
    if (!start)
        return false;
    m_labs.leaveLab([this, start = *start] {
        m_reopeningKey = PageLocation::cluster;
        m_labs.openCluster(start);
        m_reopeningKey.clear();
    });
    return true;
}

bool TabSessionStore::reopenOwnLab()
{
    const auto record = readTabRecord(PageLocation::ownLab);
    const auto bundle = lab::LabBundle::fromBytes(record.value(filesField).toByteArray().toStdString());
    const auto folder = TemporaryLabFolder::make();
    if (!bundle || !folder)
        return false;
    const auto path = (*folder)->path() + u'/' + QString::fromStdString(bundle->id());
    const auto machine = makeMachineHost();
    if (!bundle->extractTo(machine->host().disk(), path.toStdString()))
        return false;
    m_folder = *folder;
    const auto labId = record.value(idField).toString();
    m_reopeningKey = labStorageKey(labId);
    m_labs.openFolder(path, resumeOptionsFor(labId, {}));
    return true;
}

void TabSessionStore::restoreEdits(const lab::GuideView& guide)
{
    m_restoreState = RestoreState::InProgress;
    m_noticeStep = guide.currentStep;
    ClusterCapture::restoreEdits(
        *m_pages.lab(), m_record, [this, lostState = describeLostState(guide)](const QStringList& kept) {
            m_restoreState = RestoreState::None;
            if (const auto sentences = lostState + kept; !sentences.isEmpty())
                Q_EMIT noticePosted(sentences.join(u' '));
            Q_EMIT restored();
        });
}

QStringList TabSessionStore::describeLostState(const lab::GuideView& guide) const
{
    if (guide.isCluster)
        return {tr("Your cluster is back. Its nodes have started again, without your alerts, silences and faults.")};
    if (guide.finished)
        return {};
    QStringList sentences;
    const int finished = int(m_controller.options().resume.steps.size());
    if (guide.currentStep < finished)
        sentences
            << tr("The lab could not replay all finished steps. You continue at step %1.").arg(guide.currentStep + 1);
    else if (finished > 0)
        sentences << tr("You are back at step %1, which begins again. The finished steps keep their points.")
                         .arg(finished + 1);
    else if (!m_record.value(editsField).toMap().isEmpty())
        sentences << tr("The first step begins again.");
    if (const auto progress = LabProgress::load(m_labId); progress.finished && !guide.incident)
        sentences << tr("You have finished this exercise before, and your best score (%1) stays.").arg(progress.score);
    return sentences;
}

} // namespace halab::app
