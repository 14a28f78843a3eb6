#include "gui/shell/history/tab_session_store.h"

#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/platform/tab_storage.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/course/saved_runs.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/opening/temporary_lab_folder.h"
#include "gui/shell/window_pages.h"
#include "gui/workspace/runs/branch_controller.h"
#include "host/world.h"
#include "lab/loading/lab_bundle.h"

#include <QCborArray>
#include <QTimer>

#include <utility>

namespace halab::app {

namespace {

/// How often the session is saved to the browser tab's storage. Saving is periodic because a tab can be killed without
/// warning, for example on a phone.
constexpr int autosaveIntervalMs = 2000;

// Field names of the stored records. A missing field, as in a record of another version, reads as empty.
constexpr QLatin1String runField{"run"}, editsField{"edits"}, isFinishedField{"isFinished"}; // exercise record
constexpr QLatin1String filesField{"files"}, titleField{"title"}, aboutField{"about"}, notesField{"notes"},
    sourceField{"source"}, isCopyField{"isCopy"},
    isUnsavedField{"isUnsaved"}; // cluster record, which also has editsField
constexpr QLatin1String idField{"id"}; // record of the dropped lab, which also has filesField

QString labStorageKey(const QString& labId) { return QStringLiteral("lab/") + labId; }

QCborMap readTabRecord(const QString& key)
{
    const auto text = readTabStorage(key).toLatin1();
    return text.isEmpty() ? QCborMap() : QCborValue::fromCbor(qUncompress(QByteArray::fromBase64(text))).toMap();
}

bool writeTabRecord(const QString& key, const QCborMap& record)
{
    return writeTabStorage(key, QString::fromLatin1(qCompress(record.toCborValue().toCbor()).toBase64()));
}

QString serializeRun(const lab::SavedRun& saved) { return QString::fromStdString(toJson(saved)); }

lab::SavedRun savedRunIn(const QCborMap& record)
{
    return lab::parseSavedRun(record.value(runField).toString().toStdString()).value_or(lab::SavedRun());
}

/// Returns the options for resuming a lab from the progress stored in this browser tab. If the tab has no finished
/// steps and no edits, uses the saved progress that all tabs share.
LabOpener::OpenOptions resumeOptionsFor(const QString& labId, const QString& timing)
{
    const auto record = readTabRecord(labStorageKey(labId));
    auto saved = savedRunIn(record);
    if (saved.steps.empty() && record.value(editsField).toMap().isEmpty())
        saved = SavedRuns::load(labId).value_or(timing.isEmpty() ? saved : lab::SavedRun{});
    return {.timing = saved.timing.empty() ? timing : QString::fromStdString(saved.timing), .resume = saved};
}

} // namespace

TabSessionStore::TabSessionStore(LabController& controller, WindowPages& pages, LabOpener& labs)
    : QObject(&pages)
    , m_controller(controller)
    , m_pages(pages)
    , m_labs(labs)
{
    connect(&controller, &LabController::opened, this, [this] {
        if (++m_runCount > 1) // the lab was restarted in the meantime
            m_restoreState = RestoreState::None;
    });
    connect(&controller, &LabController::labModified, this, [this] {
        m_cluster.reset();
        fetchClusterState();
    });
    connect(&controller, &LabController::snapshotChanged, this, [this](const lab::SnapshotPtr& snapshot) {
        const auto& guide = snapshot->guide;
        if (!m_cluster || m_cluster->nodes.size() != qsizetype(snapshot->nodes.size()))
            fetchClusterState();
        if (m_noticeStep && m_noticeStep != guide.currentStep) {
            m_noticeStep.reset();
            Q_EMIT noticeOutdated();
        }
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
    m_cluster.reset();
    m_runCount = 0;
    m_noticeStep.reset();
    m_restoreState = RestoreState::None;
    if (!location.link.isEmpty())
        return m_key.clear();
    m_hasLabFiles = location.page != PageLocation::ownLab || storeOwnLab(labId, options.labFolder);
    const auto storedRecord = readTabRecord(m_key);
    const auto run = savedRunIn(storedRecord);
    const bool hasEdits = !storedRecord.value(editsField).toMap().isEmpty();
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
    if (page->cluster()->isCluster())
        return m_cluster && store(clusterRecord());
    const auto& runs = page->branching()->runs();
    if (runs.at(runs.current()).isPlayback) // played by the lab, not by the student
        return store(m_record) && !m_labs.hasUnsavedWork();
    auto record = m_record; // a finished exercise retains its last step
    const auto& guide = snapshot->guide;
    record.insert(isFinishedField, guide.finished);
    if (guide.ready && !guide.finished) {
        record.insert(runField, serializeRun(lab::captureSavedRun(guide, snapshot->timing, snapshot->seed)));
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

/// Fetches the running cluster's files and node settings into m_cluster. Stores each file as it was before the user
/// edited it, because an invalid edit would keep the lab from starting again. The user's edits are reapplied later.
void TabSessionStore::fetchClusterState()
{
    const auto snapshot = m_controller.snapshot();
    if (m_key != PageLocation::cluster || !snapshot)
        return;
    const auto state = std::make_shared<ClusterState>();
    for (const auto& node : snapshot->nodes) {
        const auto name = QString::fromStdString(node.name);
        m_controller.settings(
            name, this, [=](const lab::NodeSettings& settings) { state->nodes.insert(name, settings); });
    }
    m_controller.fetchLabFiles(this, [this, state](const std::map<std::string, std::string>& files) {
        std::map<std::string, std::string> originalTexts;
        for (const auto& node : std::as_const(state->nodes))
            for (const auto& file : node.files)
                originalTexts.emplace(file.text, file.given);
        for (const auto& [path, text] : files)
            state->files[path] = originalTexts.contains(text) ? originalTexts.at(text) : text;
        m_cluster = *state;
    });
}

QCborMap TabSessionStore::clusterRecord() const
{
    const auto* page = m_pages.lab();
    const auto& start = page->cluster()->panel()->start();
    QCborMap files;
    for (const auto& [path, text] : m_cluster->files)
        files.insert(QString::fromStdString(path), QByteArray::fromStdString(text));
    QCborArray notes;
    for (const auto& note : start.lab.notes)
        notes << QString::fromStdString(note.text);
    const bool isFromUserFiles = start.files && !start.files->isLab();
    return {{filesField, files}, {titleField, start.title}, {aboutField, start.summary}, {notesField, notes},
        {sourceField, isFromUserFiles ? start.files->toCbor() : QCborMap()}, {isCopyField, start.isCopy},
        {isUnsavedField, m_labs.hasUnsavedWork()},
        {editsField, page->inspector()->configurationPage()->saveEdits(m_cluster->nodes)}};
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
    const auto record = readTabRecord(PageLocation::cluster);
    ClusterStart start;
    const auto files = record.value(filesField).toMap();
    for (const auto& path : files.keys())
        start.lab.files[path.toString().toStdString()] = files.value(path).toByteArray().toStdString();
    if (start.lab.files.empty())
        return false;
    for (const QCborValue note : record.value(notesField).toArray())
        start.lab.notes.emplace_back(note.toString().toStdString());
    start.title = record.value(titleField).toString();
    start.summary = record.value(aboutField).toString();
    start.isCopy = record.value(isCopyField).toBool();
    if (auto source = OwnFiles::fromCbor(record.value(sourceField).toMap()))
        start.files = std::make_shared<OwnFiles>(std::move(*source));
    m_labs.leaveLab([this, start] {
        m_reopeningKey = PageLocation::cluster;
        m_labs.openCluster(start);
        m_reopeningKey.clear();
        // Repairs are computed against the user's original files, regardless of other changes.
        if (auto original = start; original.files && m_restoreState == RestoreState::Pending) {
            original.lab = original.files->cluster().value_or(original.lab);
            m_pages.lab()->cluster()->panel()->setCluster(original);
        }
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
    const auto done = [this, lostState = describeLostState(guide)](const ConfigurationPage::RestoreResult& restored) {
        m_restoreState = RestoreState::None;
        if (m_record.value(isUnsavedField).toBool())
            Q_EMIT m_controller.labModified();
        auto sentences = lostState;
        const auto names = [](const QStringList& nodes) { return sanitizeLine(nodes.join(QStringLiteral(", "))); };
        if (!restored.loaded.isEmpty())
            sentences << tr("Your changes to %1 are back and loaded.").arg(names(restored.loaded));
        if (!restored.pending.isEmpty())
            sentences << tr("Your changes to %1 are back under Configuration. Apply them there.")
                             .arg(names(restored.pending));
        if (!sentences.isEmpty())
            Q_EMIT noticePosted(sentences.join(u' '));
    };
    m_pages.lab()->inspector()->configurationPage()->restoreEdits(m_record.value(editsField).toMap(), done);
}

QStringList TabSessionStore::describeLostState(const lab::GuideView& guide) const
{
    if (guide.isCluster)
        return {tr("Your cluster is back. Its nodes have started again, without your alerts, silences and faults.")};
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
    if (const auto progress = LabProgress::load(m_labId); progress.finished)
        sentences << tr("You have finished this exercise before, and your best score (%1) stays.").arg(progress.score);
    return sentences;
}

} // namespace halab::app
