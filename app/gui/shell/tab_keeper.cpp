#include "gui/shell/tab_keeper.h"

#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/platform/tab_storage.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/learn/course/saved_runs.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/cluster_tools.h"
#include "gui/shell/lab_opener.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/temporary_folder.h"
#include "gui/shell/window_pages.h"
#include "gui/workspace/runs/branching.h"
#include "host/world.h"
#include "lab/loading/lab_bundle.h"

#include <QCborArray>
#include <QTimer>

#include <utility>

namespace halab::app {

namespace tab_keeper {

/// Saving is periodic because a tab can be killed without warning, for example on a phone.
constexpr int keepEveryMs = 2000;

// Field names of the stored records. A missing field, as in a record of another version, reads as empty.
constexpr QLatin1String run{"run"}, edits{"edits"}, isFinished{"isFinished"}; // exercise record
constexpr QLatin1String files{"files"}, title{"title"}, about{"about"}, notes{"notes"}, source{"source"},
    isCopy{"isCopy"}, isUnsaved{"isUnsaved"}; // cluster record, which also has editsField
constexpr QLatin1String id{"id"}; // record of the dropped lab, which also has filesField

QString keyOf(const QString& labId) { return QStringLiteral("lab/") + labId; }

QCborMap read(const QString& key)
{
    const auto text = keptInTab(key).toLatin1();
    return text.isEmpty() ? QCborMap() : QCborValue::fromCbor(qUncompress(QByteArray::fromBase64(text))).toMap();
}

bool write(const QString& key, const QCborMap& record)
{
    return keepInTab(key, QString::fromLatin1(qCompress(record.toCborValue().toCbor()).toBase64()));
}

QString textOf(const lab::SavedRun& saved) { return QString::fromStdString(toJson(saved)); }

lab::SavedRun runIn(const QCborMap& record)
{
    return lab::savedRunFrom(record.value(run).toString().toStdString()).value_or(lab::SavedRun());
}

/// Returns the options for resuming a lab: this tab's run or, if that is empty, the saved run that all tabs share.
LabOpener::How howToGoOn(const QString& labId, const QString& timing)
{
    const auto record = read(keyOf(labId));
    auto saved = runIn(record);
    if (saved.steps.empty() && record.value(edits).toMap().isEmpty())
        saved = SavedRuns::load(labId).value_or(timing.isEmpty() ? saved : lab::SavedRun{});
    return {.timing = saved.timing.empty() ? timing : QString::fromStdString(saved.timing), .resume = saved};
}

} // namespace tab_keeper

TabKeeper::TabKeeper(LabController& controller, WindowPages& pages, LabOpener& labs)
    : QObject(&pages)
    , m_controller(controller)
    , m_pages(pages)
    , m_labs(labs)
{
    connect(&controller, &LabController::opened, this, [this] {
        if (++m_runs > 1) // the lab was restarted in the meantime
            m_return = Return::None;
    });
    connect(&controller, &LabController::changed, this, [this] {
        m_cluster.reset();
        askForCluster();
    });
    connect(&controller, &LabController::snapshotChanged, this, [this](const lab::SnapshotPtr& snapshot) {
        const auto& guide = snapshot->guide;
        if (!m_cluster || m_cluster->nodes.size() != qsizetype(snapshot->nodes.size()))
            askForCluster();
        if (m_saidOf && m_saidOf != guide.currentStep) {
            m_saidOf.reset();
            Q_EMIT outdated();
        }
        if (m_return == Return::Waits && (guide.isCluster || (guide.ready && !guide.isCatchingUp())))
            bringBack(guide);
    });
    auto* timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, [this] {
        keep();
        askForCluster(); // not every change emits a signal
    });
    timer->start(tab_keeper::keepEveryMs);
}

void TabKeeper::begin(const QString& labId, const Location& location, lab::SessionOptions& options)
{
    namespace kept = tab_keeper;
    const bool isCluster = location.page == Location::cluster;
    m_labId = labId;
    m_key = isCluster ? location.page : kept::keyOf(labId);
    const bool isReopened = std::exchange(m_reopened, {}) == m_key;
    m_cluster.reset();
    m_runs = 0;
    m_saidOf.reset();
    m_return = Return::None;
    if (!location.link.isEmpty())
        return m_key.clear();
    m_hasLab = location.page != Location::ownLab || keepOwnLab(labId, options.labFolder);
    const auto before = kept::read(m_key);
    const auto run = kept::runIn(before);
    const bool hasEdits = !before.value(kept::edits).toMap().isEmpty();
    const bool isSameStep = run.timing == options.timing && run.steps.size() == options.resume.steps.size();
    const bool goesOn =
        isCluster ? isReopened : isSameStep && (isReopened || (hasEdits && !before.value(kept::isFinished).toBool()));
    if (goesOn && !isCluster)
        options.resume = run;
    if (goesOn || isReopened)
        m_return = Return::Waits;
    auto fresh = options.resume;
    fresh.timing = options.timing;
    m_record = goesOn ? before : QCborMap{{kept::run, kept::textOf(fresh)}};
    m_isStored = kept::write(m_key, m_record);
}

bool TabKeeper::keepOwnLab(const QString& labId, const std::string& folder)
{
    const auto machine = makeMachineHost();
    const auto bundle = lab::LabBundle::read(machine->host().disk(), folder);
    const auto bytes = bundle ? QByteArray::fromStdString(bundle->bytes()) : QByteArray();
    return tab_keeper::write(Location::ownLab, {{tab_keeper::id, labId}, {tab_keeper::files, bytes}}) && bundle;
}

bool TabKeeper::keep()
{
    namespace kept = tab_keeper;
    const auto* page = m_pages.lab();
    const auto& snapshot = page->snapshot();
    if (!m_controller.isOpen() || m_key.isEmpty())
        return !m_labs.hasWork();
    if (m_return != Return::None || !snapshot || snapshot->guide.isCatchingUp())
        return store(m_record);
    if (page->cluster()->isCluster())
        return m_cluster && store(clusterRecord());
    const auto& runs = page->branching()->runs();
    if (runs.at(runs.current()).isTried) // played by the lab, not by the student
        return store(m_record) && !m_labs.hasWork();
    auto record = m_record; // a finished exercise retains its last step
    const auto& guide = snapshot->guide;
    record.insert(kept::isFinished, guide.finished);
    if (guide.ready && !guide.finished) {
        record.insert(kept::run, kept::textOf(lab::savedRunOf(guide, snapshot->timing, snapshot->seed)));
        record.insert(kept::edits, page->inspector()->configuration()->edits());
    }
    return store(record);
}

bool TabKeeper::store(const QCborMap& record)
{
    if (std::exchange(m_record, record) != record)
        m_isStored = tab_keeper::write(m_key, record);
    return m_isStored && m_hasLab;
}

/// A lab cannot start with a file that its node rejects. The cluster is therefore stored with its original file
/// contents, and the changes are restored as edits.
void TabKeeper::askForCluster()
{
    const auto snapshot = m_controller.snapshot();
    if (m_key != Location::cluster || !snapshot)
        return;
    const auto state = std::make_shared<ClusterState>();
    for (const auto& node : snapshot->nodes) {
        const auto name = QString::fromStdString(node.name);
        m_controller.settings(name, this, [=](const lab::NodeSettings& has) { state->nodes.insert(name, has); });
    }
    m_controller.labFiles(this, [this, state](const std::map<std::string, std::string>& files) {
        std::map<std::string, std::string> given;
        for (const auto& node : std::as_const(state->nodes))
            for (const auto& file : node.files)
                given.emplace(file.text, file.given);
        for (const auto& [path, text] : files)
            state->files[path] = given.contains(text) ? given.at(text) : text;
        m_cluster = *state;
    });
}

QCborMap TabKeeper::clusterRecord() const
{
    namespace kept = tab_keeper;
    const auto* page = m_pages.lab();
    const auto& start = page->cluster()->panel()->start();
    QCborMap files;
    for (const auto& [path, text] : m_cluster->files)
        files.insert(QString::fromStdString(path), QByteArray::fromStdString(text));
    QCborArray notes;
    for (const auto& note : start.lab.notes)
        notes << QString::fromStdString(note);
    const bool isRead = start.files && !start.files->isLab();
    return {{kept::files, files}, {kept::title, start.title}, {kept::about, start.about}, {kept::notes, notes},
        {kept::source, isRead ? start.files->toRecord() : QCborMap()}, {kept::isCopy, start.isCopy},
        {kept::isUnsaved, m_labs.hasWork()},
        {kept::edits, page->inspector()->configuration()->edits(m_cluster->nodes)}};
}

void TabKeeper::forget()
{
    if (m_key.isEmpty())
        return;
    m_record.remove(tab_keeper::edits);
    tab_keeper::write(m_key, m_key == Location::cluster ? QCborMap() : m_record);
    m_key.clear();
}

bool TabKeeper::isAtStake(bool withSteps)
{
    const bool isKept = keep();
    const auto& snapshot = m_pages.lab()->snapshot();
    const bool hasBegun = withSteps && m_controller.isOpen() && snapshot && snapshot->guide.currentStep > 0;
    return (!isKept && (m_labs.hasWork() || hasBegun)) ||
        tab_keeper::read(Location::cluster).value(tab_keeper::isUnsaved).toBool();
}

bool TabKeeper::hasWaitingCluster() const
{
    const bool isRunning = m_key == Location::cluster && m_controller.isOpen();
    return !isRunning && m_reopened != Location::cluster &&
        tab_keeper::read(Location::cluster).value(tab_keeper::isUnsaved).toBool();
}

bool TabKeeper::reopen(const Location& location, const QString& timing)
{
    if (location.page == Location::cluster)
        return reopenCluster();
    if (location.page == Location::ownLab)
        return reopenOwnLab();
    m_reopened = tab_keeper::keyOf(location.lab);
    m_labs.open(location.lab, tab_keeper::howToGoOn(location.lab, timing));
    return true;
}

bool TabKeeper::reopenCluster()
{
    namespace kept = tab_keeper;
    const auto record = kept::read(Location::cluster);
    ClusterStart start;
    const auto files = record.value(kept::files).toMap();
    for (const auto& path : files.keys())
        start.lab.files[path.toString().toStdString()] = files.value(path).toByteArray().toStdString();
    if (start.lab.files.empty())
        return false;
    for (const QCborValue note : record.value(kept::notes).toArray())
        start.lab.notes.push_back(note.toString().toStdString());
    start.title = record.value(kept::title).toString();
    start.about = record.value(kept::about).toString();
    start.isCopy = record.value(kept::isCopy).toBool();
    if (auto source = OwnFiles::fromRecord(record.value(kept::source).toMap()))
        start.files = std::make_shared<OwnFiles>(std::move(*source));
    m_labs.leaveLab([this, start] {
        m_reopened = Location::cluster;
        m_labs.openCluster(start);
        m_reopened.clear();
        // Repairs are computed against the user's original files, regardless of other changes.
        if (auto read = start; read.files && m_return == Return::Waits) {
            read.lab = read.files->cluster().value_or(read.lab);
            m_pages.lab()->cluster()->panel()->begin(read);
        }
    });
    return true;
}

bool TabKeeper::reopenOwnLab()
{
    const auto record = tab_keeper::read(Location::ownLab);
    const auto bundle = lab::LabBundle::fromBytes(record.value(tab_keeper::files).toByteArray().toStdString());
    const auto folder = TemporaryFolder::make();
    if (!bundle || !folder)
        return false;
    const auto path = (*folder)->path() + u'/' + QString::fromStdString(bundle->id());
    const auto machine = makeMachineHost();
    if (!bundle->layOut(machine->host().disk(), path.toStdString()))
        return false;
    m_folder = *folder;
    const auto labId = record.value(tab_keeper::id).toString();
    m_reopened = tab_keeper::keyOf(labId);
    m_labs.openFolder(path, tab_keeper::howToGoOn(labId, {}));
    return true;
}

void TabKeeper::bringBack(const lab::GuideView& guide)
{
    m_return = Return::UnderWay;
    m_saidOf = guide.currentStep;
    const auto done = [this, anew = whatBeganAnew(guide)](const ConfigurationPage::BroughtBack& brought) {
        m_return = Return::None;
        if (m_record.value(tab_keeper::isUnsaved).toBool())
            Q_EMIT m_controller.changed();
        auto sentences = anew;
        const auto names = [](const QStringList& nodes) { return shownLine(nodes.join(QStringLiteral(", "))); };
        if (!brought.loaded.isEmpty())
            sentences << tr("Your changes to %1 are back and loaded.").arg(names(brought.loaded));
        if (!brought.waiting.isEmpty())
            sentences
                << tr("Your changes to %1 are back under Configuration. Apply them there.").arg(names(brought.waiting));
        if (!sentences.isEmpty())
            Q_EMIT said(sentences.join(u' '));
    };
    m_pages.lab()->inspector()->configuration()->bringBack(m_record.value(tab_keeper::edits).toMap(), done);
}

QStringList TabKeeper::whatBeganAnew(const lab::GuideView& guide) const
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
    else if (!m_record.value(tab_keeper::edits).toMap().isEmpty())
        sentences << tr("The first step begins again.");
    if (const auto progress = LabProgress::load(m_labId); progress.finished)
        sentences << tr("You have finished this exercise before, and your best score (%1) stays.").arg(progress.score);
    return sentences;
}

} // namespace halab::app
